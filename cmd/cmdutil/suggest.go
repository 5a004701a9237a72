package cmdutil

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// DidYouMean returns "; did you mean ...?" with the candidates that are nearest to a mistyped word, or "" if none is near.
func DidYouMean(word string, candidates []string) string {
	var words cobra.Command // Cobra measures the distance only between the names of commands
	for _, candidate := range candidates {
		words.AddCommand(&cobra.Command{Use: candidate, Run: func(*cobra.Command, []string) {}})
	}
	for distance := range 3 {
		words.SuggestionsMinimumDistance = distance
		if nearest := words.SuggestionsFor(word); len(nearest) > 0 {
			return "; did you mean " + strings.Join(nearest, " or ") + "?"
		}
	}
	return ""
}

// consentWords are the flags with which other programs skip their questions.
var consentWords = []string{"yes", "force"}

// SuggestFlag adds the nearest flag to the error about an unknown one.
func SuggestFlag(cmd *cobra.Command, err error) error {
	unknown, ok := errors.AsType[*pflag.NotExistError](err)
	if !ok {
		return err
	}
	if unknown.GetSpecifiedShortnames() != "" { // pflag would print the rest of the argument, and other programs take -pPASSWORD
		return fmt.Errorf("unknown shorthand flag: -%s", unknown.GetSpecifiedName())
	}
	if slices.Contains(consentWords, unknown.GetSpecifiedName()) && cmd.Flags().Lookup("accept-risk") != nil {
		return fmt.Errorf("%w; leave it out, and a refusal says how to avoid each risk, or which ID accepts it in --accept-risk", err)
	}
	var flags []string
	cmd.Flags().VisitAll(func(flag *pflag.Flag) {
		if !flag.Hidden {
			flags = append(flags, "--"+flag.Name)
		}
	})
	return fmt.Errorf("%w%s", err, DidYouMean("--"+unknown.GetSpecifiedName(), flags))
}
