// Converts values without losing a byte. As in the HTTP API, a content has `value`, `value_base64` or `deleted`.

const BOM = "\uFEFF";

export const exists = content => Boolean(content) && !content.deleted;

// Binary data can be valid UTF-8.
export const isBinary = content => content?.value_base64 !== undefined || /[\0-\x08]/.test(content?.value ?? "");

export const isSame = (a, b) => a?.value === b?.value && a?.value_base64 === b?.value_base64;

export const toBytes = content => content.value === undefined ? fromBase64(content.value_base64) : new TextEncoder().encode(content.value);

function fromBase64(text) {
  const characters = atob(text);
  return new Uint8Array(characters.length).map((_, k) => characters.charCodeAt(k));
}

const toBase64 = bytes => btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(""));

export function fromBytes(bytes) {
  try {
    return { value: new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes) };
  } catch {
    return { value_base64: toBase64(bytes) };
  }
}

// A text area changes each line ending to LF. Content that `fromForm` cannot restore from this is edited as Base64.
export function toForm(content) {
  if (!isBinary(content)) {
    const value = content?.value ?? "", hasBom = value.startsWith(BOM);
    const form = { text: value.slice(hasBom ? 1 : 0).replace(/\r\n?/g, "\n"), format: value.includes("\r\n") ? "crlf" : "lf", hasBom };
    if (fromForm(form).value === value) return form;
  }
  return { text: toBase64(toBytes(content)), format: "base64", hasBom: false };
}

export function fromForm({ text, format, hasBom }) {
  if (format !== "base64") return { value: (hasBom ? BOM : "") + (format === "crlf" ? text.replaceAll("\n", "\r\n") : text) };
  try {
    return fromBytes(toBytes({ value_base64: text }));
  } catch {
    throw new Error("The value is not valid Base64.");
  }
}

export function hexDump(bytes) {
  const hex = (value, digits) => value.toString(16).padStart(digits, "0");
  let dump = "";
  for (let at = 0; at < bytes.length; at += 16) {
    const row = [...bytes.subarray(at, at + 16)];
    const letters = String.fromCharCode(...row).replace(/[^ -~]/g, ".");
    dump += `${hex(at, 6)}  ${row.map(byte => hex(byte, 2)).join(" ").padEnd(47)}  ${letters}\n`;
  }
  return dump;
}
