// Calls the operations of the generated TypeScript client. GeneratedClientsIT describes the input and the output.
const generated = require("index");

function convert({ in: place, model, value }) {
  const parse = generated[`${model}FromJSON`];
  if (model) return Array.isArray(value) ? value.map(each => parse(each)) : parse(value);
  return place === "bytes" ? new Blob([Buffer.from(value, "base64")]) : value;
}

async function call(request) {
  const seen = {};
  async function post({ response }) {
    Object.assign(seen, { status: response.status, body: await response.text() });
  }
  const Api = generated[`${request.api[0].toUpperCase()}${request.api.slice(1)}Api`];
  const api = new Api(new generated.Configuration({ basePath: request.url, accessToken: request.token, middleware: [{ post }] }));
  const parameters = Object.fromEntries(request.arguments.map(each => [each.name, convert(each)]));
  try {
    const result = await api[request.operation](...(request.arguments.length ? [parameters] : []));
    return { ...seen, failed: false, result: result instanceof Blob ? await result.text() : result };
  } catch (error) {
    if (!(error instanceof generated.ResponseError)) throw error;
    // This generator leaves the body of a failure to the caller. That of a failed wait is no Problem.
    const parse = seen.status === 424 ? json => json : generated.ProblemFromJSON;
    return { ...seen, failed: true, result: seen.body && parse(await error.response.json()) };
  }
}

(async () => {
  for await (const line of require("node:readline").createInterface(process.stdin)) {
    console.log(JSON.stringify(await call(JSON.parse(line))));
  }
})();
