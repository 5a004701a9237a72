package redfish_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

const managerReset = manager + "cp1.node-0/Actions/Manager.Reset"

// messageCase is a request, and the status, message ID and start of the message that it must get.
type messageCase struct {
	request *http.Request
	status  int
	id      string
	prefix  string
}

func (c messageCase) run(t *testing.T, opts redfish.Options) {
	t.Helper()
	resp := serve(redfish.New(opts), c.request)
	require.Equal(t, c.status, resp.Code, resp.Body.String())
	require.Equal(t, c.id, parseFailure(t, resp).messages[0][0])
	message, _ := jsonAt(t, decodeBody(t, resp), "error", "message").(string)
	require.True(t, strings.HasPrefix(message, c.prefix), message)
	require.NotContains(t, resp.Body.String(), "hunter2")
}

func TestForbiddenErrorNamesItsCause(t *testing.T) {
	for name, prefix := range map[string]string{
		"administrator of cp1": `This operation affects the whole service and requires access to all chassis ("*").`,
		"operator of all":      "The Operator role lacks the ConfigureManager privilege.",
	} {
		t.Run(name, func(t *testing.T) {
			opts := options(newBackend())
			opts.Authenticator = fixedAuthenticator(principals[name])
			messageCase{post("", managerReset, "{}"), 403, "InsufficientPrivilege", prefix}.run(t, opts)
		})
	}
}

func TestNotInListErrorNamesAllowableValues(t *testing.T) {
	const id, off = "ActionParameterValueNotInList", `{"ResetType":"Off"}`
	shortKey := params(t, minimalCSR, map[string]any{"KeyBitLength": 1024})
	for name, test := range map[string]messageCase{
		"system reset":  {post("admin", node0+reset, off), 400, id, "ResetType must be one of: On, ForceOn, ForceOff, "},
		"manager reset": {post("admin", managerReset, off), 400, id, "ResetType must be one of: GracefulRestart, ForceRestart."},
		"key length":    {post("admin", csrURI, shortKey), 400, id, "KeyBitLength must be one of: 2048, 3072, 4096."},
		"boot target": {
			patch(system+"cp1.bare", bootBody(`"BootSourceOverrideTarget":"Pxe"`)),
			400, "PropertyValueNotInList", "BootSourceOverrideTarget must be one of: None, Cd.",
		},
	} {
		t.Run(name, func(t *testing.T) { test.run(t, options(newBackend())) })
	}
}

func TestMalformedJSONErrorNamesPositionAndCause(t *testing.T) {
	for name, test := range map[string]struct{ body, prefix string }{
		"trailing comma":          {"{\n  \"ResetType\": \"On\",\n}", "Line 3, column 1: remove the trailing comma."},
		"trailing comma in array": {`{"a":[1,]}`, "Line 1, column 9: remove the trailing comma."},
		"unquoted value":          {`{"Password":hunter2}`, "Line 1, column 13: invalid character 'h'"},
		"truncated":               {`{"ResetType":`, "Line 1, column 13: unexpected end of JSON input."},
		"truncated in a string":   {`{"a":",}`, "Line 1, column 8: unexpected end of JSON input."},
	} {
		t.Run(name, func(t *testing.T) {
			messageCase{post("admin", node0+reset, test.body), 400, "MalformedJSON", test.prefix}.run(t, options(newBackend()))
		})
	}
}

func TestLimitErrorsNameTheLimit(t *testing.T) {
	image := `{"Image":"` + iso + strings.Repeat("x", 30_000-len(iso)) + `"}`
	const tooLong, format = "The URL is too long: 30000 bytes, and the limit is 4096.", "QueryParameterValueFormatError"
	query := func(text string) *http.Request { return get("admin", systems+"?"+text) }
	body := func(text string) *http.Request { return post("admin", node0+reset, text) }
	for name, test := range map[string]messageCase{
		"image URL":          {post("admin", emptyCD+insertMedia, image), 400, "ActionParameterValueFormatError", tooLong},
		"image URL by PATCH": {patch(emptyCD, image), 400, "PropertyValueFormatError", tooLong},
		"query length":       {query("$filter=" + strings.Repeat("a", 3000)), 400, "QueryNotSupported", "The query string exceeds the limit of 2048 bytes."},
		"filter terms":       {query("$filter=" + strings.Repeat("a+eq+1+or+", 64) + "a+eq+1"), 400, format, "$filter exceeds the limit of 256 tokens (64 comparisons)."},
		"select terms":       {query("$select=" + strings.Repeat("a,", 64) + "a"), 400, format, "$select exceeds the limit of 64 properties."},
		"body size":          {body(strings.Repeat(" ", 200_000)), 413, "PayloadTooLarge", "Request bodies are limited to 131072 bytes."},
		"body depth":         {body(strings.Repeat("[", 17) + strings.Repeat("]", 17)), 400, "UnrecognizedRequestBody", "JSON nesting exceeds the limit of 16 levels."},
	} {
		t.Run(name, func(t *testing.T) { test.run(t, options(newBackend())) })
	}
}

func TestImageURLWithABareIPv6AddressIsToldAboutBrackets(t *testing.T) {
	request := post("admin", emptyCD+insertMedia, `{"Image":"http://::1:8080/a.iso"}`)
	messageCase{request, 400, "ActionParameterValueFormatError", oem.BracketsHint}.run(t, options(newBackend()))
}
