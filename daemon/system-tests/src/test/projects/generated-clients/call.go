// Calls the operations of the generated Go client. GeneratedClientsIT describes the input and the output.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"openapi"
	"os"
	"reflect"
	"strings"
)

type request struct {
	URL, Token, API, Operation string
	Arguments                  []argument
}

type argument struct {
	Name, In string
	Value    json.RawMessage
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func capital(name string) string { return strings.ToUpper(name[:1]) + name[1:] }

func (a argument) as(kind reflect.Type) reflect.Value {
	if kind == reflect.TypeFor[*os.File]() {
		file := must(os.CreateTemp("", "body"))
		must(file.Write(a.as(reflect.TypeFor[[]byte]()).Bytes()))
		must(file.Seek(0, io.SeekStart))
		return reflect.ValueOf(file)
	}
	value := reflect.New(kind)
	return must(value, json.Unmarshal(a.Value, value.Interface())).Elem()
}

func execute(r request) []reflect.Value {
	configuration := openapi.NewConfiguration()
	configuration.Servers[0].URL = r.URL
	api := reflect.ValueOf(*openapi.NewAPIClient(configuration)).FieldByName(capital(r.API) + "API")
	operation := api.MethodByName(capital(r.Operation))
	path := []reflect.Value{reflect.ValueOf(context.WithValue(context.Background(), openapi.ContextAccessToken, r.Token))}
	for _, each := range r.Arguments {
		if each.In == "path" {
			path = append(path, each.as(operation.Type().In(len(path))))
		}
	}
	builder := operation.Call(path)[0]
	for _, each := range r.Arguments {
		if each.In != "path" {
			setter := builder.MethodByName(capital(each.Name))
			builder = setter.Call([]reflect.Value{each.as(setter.Type().In(0))})[0]
		}
	}
	return builder.MethodByName("Execute").Call(nil)
}

func call(r request) map[string]any {
	results := execute(r)
	result, response := results[0].Interface(), results[1].Interface().(*http.Response)
	err, failed := results[2].Interface().(error)
	if problem := (*openapi.GenericOpenAPIError)(nil); errors.As(err, &problem) && response.StatusCode >= 300 {
		result = problem.Model()
	} else if failed {
		panic(err)
	} else if file, isFile := result.(*os.File); isFile {
		result = string(must(io.ReadAll(file)))
	}
	body := string(must(io.ReadAll(response.Body)))
	return map[string]any{"status": response.StatusCode, "body": body, "failed": failed, "result": result}
}

func main() {
	for input := json.NewDecoder(os.Stdin); input.More(); {
		var r request
		must(0, input.Decode(&r))
		must(0, json.NewEncoder(os.Stdout).Encode(call(r)))
	}
}
