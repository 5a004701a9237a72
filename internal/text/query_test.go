package text

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestQueriesAreRemovedFromMessages(t *testing.T) {
	for name, tc := range map[string]struct{ message, want string }{
		"quoted":          {`Get "http://h/a.iso?key=s3": EOF`, `Get "http://h/a.iso": EOF`},
		"bare":            {`failed to fetch http://h/a.iso?key=s3 again`, `failed to fetch http://h/a.iso again`},
		"space":           {`Get "http://h/a b.iso?name=a b&key=s3": EOF`, `Get "http://h/a b.iso": EOF`},
		"bare with space": {`fetch http://h/a.iso?name=a b&key=s3 failed`, `fetch http://h/a.iso b failed`},
		"inner quotes":    {`Get "http://h/a.iso?key=\"s3\"": EOF`, `Get "http://h/a.iso": EOF`},
		"bare quotes":     {`fetch http://h/a.iso?key="s3" failed`, `fetch http://h/a.iso failed`},
		"relative":        {`Get "/a.iso?s3": stopped after 10 redirects`, `Get "/a.iso": stopped after 10 redirects`},
		"truncated":       {`Get "http://h/a.iso?key=s3`, `Get "http://h/a.iso`},
		"two":             {`"http://h/a?s3" redirects to "/b?s3"`, `"http://h/a" redirects to "/b"`},
		"question":        {`unknown key "a"; did you mean "b"? Or "c?" & more`, `unknown key "a"; did you mean "b"? Or "c?" & more`},
	} {
		t.Run(name, func(t *testing.T) { require.Equal(t, tc.want, WithoutQueries(tc.message)) })
	}
}
