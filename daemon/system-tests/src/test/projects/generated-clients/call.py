"""Calls the operations of the generated Python client. GeneratedClientsIT describes the input and the output."""

import base64
import json
import re
import sys

import openapi_client as generated
import pydantic_core


def snake(name):
    return "var_from" if name == "from" else re.sub("[A-Z]", lambda letter: "_" + letter[0].lower(), name)


def convert(argument):
    value = argument["value"]
    if "model" in argument:
        parse = getattr(generated, argument["model"]).from_dict
        return list(map(parse, value)) if isinstance(value, list) else parse(value)
    return base64.b64decode(value) if argument["in"] == "bytes" else value


def call(request):
    client = generated.ApiClient(generated.Configuration(request["url"], access_token=request["token"]))
    api = getattr(generated, request["api"].title() + "Api")(client)
    operation = getattr(api, snake(request["operation"]) + "_with_http_info")
    try:
        response = operation(**{snake(each["name"]): convert(each) for each in request["arguments"]})
    except generated.ApiException as error:
        return {"status": error.status, "body": error.body or "", "failed": True, "result": error.data}
    return {"status": response.status_code, "body": response.raw_data, "failed": False, "result": response.data}


for line in sys.stdin.buffer:
    print(json.dumps(pydantic_core.to_jsonable_python(call(json.loads(line)), by_alias=True)), flush=True)
