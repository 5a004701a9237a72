package text

import (
	"slices"
	"strings"
)

// A message is a series of clauses that semicolons separate. It may name one command for its reader to run. That is in
// backquotes, and stands last, so that it can be pasted.

const clauseSeparator = "; "

// CutCommand returns the text before a message's command, and the command. That is "" if there is none.
func CutCommand(message string) (before, command string) {
	rest, isQuoted := strings.CutSuffix(message, "`")
	before, command, found := strings.CutLast(rest, "`")
	if !isQuoted || !found {
		return message, ""
	}
	return before, command
}

// Unquoted drops the backquotes of the command, for a place where people copy to the end of the line.
func Unquoted(message string) string {
	before, command := CutCommand(message)
	return before + command
}

// cutRemedy separates the last clause, if that has a command. The remedy begins with the separator.
func cutRemedy(message string) (rest, remedy string) {
	before, command := CutCommand(message)
	if command == "" {
		return message, ""
	}
	start := strings.LastIndex(before, clauseSeparator)
	if start < 0 {
		start = len(before)
	}
	return message[:start], message[start:]
}

// Shorten is [Truncate] for a message. It keeps a command, together with the clause that says when to run it.
func Shorten(message string, maxBytes int) string {
	rest, remedy := cutRemedy(message)
	if len(remedy) > maxBytes { // it only looks like one
		return Truncate(message, maxBytes)
	}
	return Truncate(rest, maxBytes-len(remedy)) + remedy
}

// JoinMessages makes one message of those that are not empty. The first that has a command goes last, and the others lose theirs.
func JoinMessages(messages ...string) string {
	var parts []string
	var last string
	for _, message := range messages {
		if rest, remedy := cutRemedy(message); remedy != "" && last == "" {
			last = message
		} else {
			parts = append(parts, rest)
		}
	}
	return strings.Join(slices.DeleteFunc(append(parts, last), func(part string) bool { return part == "" }), clauseSeparator)
}
