package redfish

import (
	"fmt"
	"strconv"
)

// MessageID is the key of a message of the Base registry.
type MessageID string

// The Base registry messages in use.
const (
	MsgGeneralError                  MessageID = "GeneralError"
	MsgMalformedJSON                 MessageID = "MalformedJSON"
	MsgUnrecognizedRequestBody       MessageID = "UnrecognizedRequestBody"
	MsgPayloadTooLarge               MessageID = "PayloadTooLarge"
	MsgActionNotSupported            MessageID = "ActionNotSupported"
	MsgActionParameterMissing        MessageID = "ActionParameterMissing"
	MsgActionParameterUnknown        MessageID = "ActionParameterUnknown"
	MsgActionParameterValueTypeError MessageID = "ActionParameterValueTypeError"
	MsgActionParameterValueNotInList MessageID = "ActionParameterValueNotInList"
	MsgActionParameterValueConflict  MessageID = "ActionParameterValueConflict"
	MsgQueryParameterUnsupported     MessageID = "QueryParameterUnsupported"
	MsgPropertyDuplicate             MessageID = "PropertyDuplicate"
	MsgQueryNotSupported             MessageID = "QueryNotSupported"
	MsgQueryNotSupportedOnRes        MessageID = "QueryNotSupportedOnResource"
	MsgQueryNotSupportedOnOperation  MessageID = "QueryNotSupportedOnOperation"
	MsgQueryCombinationInvalid       MessageID = "QueryCombinationInvalid"
	MsgQueryParameterValueType       MessageID = "QueryParameterValueTypeError"
	MsgQueryParameterValueFormat     MessageID = "QueryParameterValueFormatError"
	MsgQueryParameterOutOfRange      MessageID = "QueryParameterOutOfRange"
	MsgActionParameterValueFormat    MessageID = "ActionParameterValueFormatError"
	MsgActionParameterNotSupported   MessageID = "ActionParameterNotSupported"
	MsgActionParameterValueError     MessageID = "ActionParameterValueError"
	MsgPropertyMissing               MessageID = "PropertyMissing"
	MsgCreateFailedMissing           MessageID = "CreateFailedMissingReqProperties"
	MsgPropertyUnknown               MessageID = "PropertyUnknown"
	MsgPropertyNotWritable           MessageID = "PropertyNotWritable"
	MsgPropertyValueTypeError        MessageID = "PropertyValueTypeError"
	MsgPropertyValueNotInList        MessageID = "PropertyValueNotInList"
	MsgPropertyValueFormat           MessageID = "PropertyValueFormatError"
	MsgPropertyValueError            MessageID = "PropertyValueError"
	MsgPropertyValueConflict         MessageID = "PropertyValueConflict"
	MsgNoOperation                   MessageID = "NoOperation"
	MsgPreconditionFailed            MessageID = "PreconditionFailed"
	MsgResourceInUse                 MessageID = "ResourceInUse"
	MsgResourceMissingAtURI          MessageID = "ResourceMissingAtURI"
	MsgOperationNotAllowed           MessageID = "OperationNotAllowed"
	MsgHeaderInvalid                 MessageID = "HeaderInvalid"
	MsgInsufficientPrivilege         MessageID = "InsufficientPrivilege"
	MsgAccessUnauthorized            MessageID = "AccessUnauthorized"
	MsgServiceTemporarilyUnavailable MessageID = "ServiceTemporarilyUnavailable"
	MsgEventSubscriptionLimit        MessageID = "EventSubscriptionLimitExceeded"
	MsgInternalError                 MessageID = "InternalError"
	MsgPasswordChangeRequired        MessageID = "PasswordChangeRequired"
	MsgPropertyValueOutOfRange       MessageID = "PropertyValueOutOfRange"
	MsgResourceAlreadyExists         MessageID = "ResourceAlreadyExists"
	MsgResourceCannotBeDeleted       MessageID = "ResourceCannotBeDeleted"
	msgEventBufferExceeded           MessageID = "EventBufferExceeded"
	msgSuccess                       MessageID = "Success"
)

// baseRegistry is the version of the Base registry whose ids and argument counts are used.
const baseRegistry = "Base.1.22"

// message is a registry entry. format takes the arguments as strings, in order.
type message struct {
	args       int
	severity   Health
	format     string
	resolution string
}

// messages holds the text of each ID. Keep the word "password" out of a 401: validators take it for a leak.
var messages = map[MessageID]message{
	msgSuccess:                       {0, HealthOK, "The request has succeeded.", "None."},
	MsgGeneralError:                  {0, HealthCritical, "The request failed.", "Read the resource for its current state."},
	MsgMalformedJSON:                 {0, HealthCritical, "The request body is not well-formed JSON.", "Correct the body and send it again."},
	MsgUnrecognizedRequestBody:       {0, HealthWarning, "The request body must be a JSON object sent as application/json.", "Send a JSON object with Content-Type application/json."},
	MsgPayloadTooLarge:               {0, HealthCritical, "The request body is too large.", "Send a smaller body."},
	MsgActionNotSupported:            {1, HealthCritical, "There is no action %s on this resource.", "Use an action that the resource lists under Actions."},
	MsgActionParameterMissing:        {2, HealthCritical, "Action %s requires the parameter %s.", "Add the parameter and retry."},
	MsgActionParameterUnknown:        {2, HealthWarning, "Action %s has no parameter %s.", "Remove the parameter and retry."},
	MsgActionParameterValueTypeError: {3, HealthWarning, "The value %s of parameter %s of action %s has the wrong JSON type.", "Send a value of the type that the schema specifies."},
	MsgActionParameterValueNotInList: {3, HealthWarning, "The value %s of parameter %s of action %s is not one of the allowable values.", "Use a value from the AllowableValues annotation of the action."},
	MsgActionParameterValueConflict:  {2, HealthWarning, "Parameter %s cannot be %s in the current state of the resource.", "Wait until the state has changed, then retry."},
	MsgActionParameterValueFormat:    {3, HealthWarning, "The value %s of parameter %s of action %s has an invalid format.", "Correct the value and retry."},
	MsgActionParameterNotSupported:   {2, HealthWarning, "The parameter %s of action %s is not supported with this value.", "Remove the parameter."},
	MsgActionParameterValueError:     {2, HealthWarning, "The value of parameter %s of action %s cannot be used.", "Correct the value and retry."},
	MsgPropertyMissing:               {1, HealthWarning, "The property %s is required with the other properties in the request.", "Add the property and retry."},
	MsgCreateFailedMissing:           {1, HealthCritical, "Cannot create the resource: the property %s is missing.", "Add the property and retry."},
	MsgPropertyUnknown:               {1, HealthWarning, "This resource has no property %s.", "Remove the property and retry."},
	MsgPropertyNotWritable:           {1, HealthWarning, "The property %s cannot be written.", "Remove the property and retry."},
	MsgPropertyValueTypeError:        {2, HealthWarning, "The value %s of property %s has the wrong JSON type.", "Send a value of the type that the schema specifies."},
	MsgPropertyValueNotInList:        {2, HealthWarning, "The value %s of property %s is not one of the allowable values.", "Use a value that the resource or its schema allows."},
	MsgPropertyValueFormat:           {2, HealthWarning, "The value %s of property %s has an invalid format.", "Correct the value and retry."},
	MsgPropertyValueError:            {1, HealthWarning, "The value of property %s cannot be used.", "Correct the value and retry."},
	MsgPropertyValueConflict:         {2, HealthWarning, "The property %s conflicts with the value of %s.", "Change one of them first."},
	MsgNoOperation:                   {0, HealthWarning, "The request contains no changes.", "Send at least one property that can be written."},
	MsgPreconditionFailed:            {0, HealthCritical, "The If-Match header does not match the resource's ETag.", "Read the resource again and send the request with its new ETag."},
	MsgResourceInUse:                 {0, HealthWarning, "The resource is in use.", "Release the resource and retry."},
	MsgQueryParameterUnsupported:     {1, HealthWarning, "The query parameter %s is not supported.", "Remove the query parameter."},
	MsgPropertyDuplicate:             {1, HealthWarning, "The property %s appears twice in one object.", "Remove the duplicate and retry."},
	MsgQueryNotSupported:             {0, HealthWarning, "The query is not supported.", "Remove or simplify the query."},
	MsgQueryNotSupportedOnRes:        {0, HealthWarning, "This resource does not support the query.", "Remove the query, or send it to a resource that supports it, such as a collection."},
	MsgQueryNotSupportedOnOperation:  {0, HealthWarning, "Only GET and HEAD accept query parameters.", "Send the request without the query."},
	MsgQueryCombinationInvalid:       {0, HealthWarning, "The query parameters cannot be used together.", "Send each parameter once, and do not combine 'only' with others."},
	MsgQueryParameterValueType:       {2, HealthWarning, "The value %s of the query parameter %s has the wrong type.", "Use a value of the right type."},
	MsgQueryParameterValueFormat:     {2, HealthWarning, "The value %s of the query parameter %s has an invalid format.", "Correct the value and retry."},
	MsgQueryParameterOutOfRange:      {3, HealthWarning, "The value %s of the query parameter %s is out of the range %s.", "Use a value within the range."},
	MsgResourceMissingAtURI:          {1, HealthCritical, "There is no resource at %s.", "Follow the links from the service root."},
	MsgOperationNotAllowed:           {0, HealthCritical, "This resource does not allow the method.", "Use a method from the Allow header."},
	MsgHeaderInvalid:                 {1, HealthCritical, "The header %s has a value that is not supported.", "Correct the header and retry."},
	MsgInsufficientPrivilege:         {0, HealthCritical, "The account is not authorized for this operation.", "Use an account with the required role and access."},
	MsgAccessUnauthorized:            {0, HealthCritical, "Valid credentials are required.", "Send the credentials of an account."},
	MsgServiceTemporarilyUnavailable: {1, HealthCritical, "The service is temporarily unavailable; try again in %s seconds.", "Wait for the time given, then retry."},
	MsgPasswordChangeRequired:        {1, HealthCritical, "The password must be changed first: PATCH a new Password to %s.", "Change the password, then retry."},
	MsgPropertyValueOutOfRange:       {2, HealthWarning, "The value %s of property %s is out of range.", "Use a value within the range."},
	MsgResourceAlreadyExists:         {3, HealthCritical, "A resource of type %s with %s set to %s already exists.", "Use another value or the existing resource."},
	MsgResourceCannotBeDeleted:       {0, HealthCritical, "This resource cannot be deleted.", "None."},
	MsgEventSubscriptionLimit:        {0, HealthCritical, "The limit on subscriptions and streams has been reached.", "Delete an unused one and retry."},
	msgEventBufferExceeded:           {0, HealthWarning, "Some events may have been lost.", "Read the resources again for their current state."},
	MsgInternalError:                 {0, HealthCritical, "The request failed with an internal error.", "Search the service log for the response's X-Request-Id."},
}

// Message is one member of @Message.ExtendedInfo. Severity repeats MessageSeverity because older clients
// read only that.
type Message struct {
	ODataType       schema   `json:"@odata.type"`
	MessageID       string   `json:"MessageId"`
	Message         string   `json:"Message"`
	MessageArgs     []string `json:"MessageArgs"`
	MessageSeverity Health   `json:"MessageSeverity"`
	Severity        Health   `json:"Severity,omitempty"`
	Resolution      string   `json:"Resolution"`
	RelatedProps    []string `json:"RelatedProperties,omitempty"`
}

// newMessage formats a message. A wrong argument count is a bug: it panics, which becomes a 500.
func newMessage(id MessageID, args []string) Message {
	m, known := messages[id]
	if !known || m.args != len(args) {
		panic(fmt.Sprintf("message %s with %d arguments", id, len(args)))
	}
	quoted := make([]any, len(args))
	for i, arg := range args {
		quoted[i] = strconv.Quote(arg)
	}
	text := fmt.Sprintf(m.format, quoted...)
	if args == nil {
		args = []string{}
	}
	return Message{
		ODataType: schemaMessage, MessageID: baseRegistry + "." + string(id), Message: text, MessageArgs: args,
		MessageSeverity: m.severity, Severity: m.severity, Resolution: m.resolution,
	}
}
