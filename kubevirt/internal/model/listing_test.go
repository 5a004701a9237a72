package model

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestListIsSortedAsMachinesAreNamed(t *testing.T) {
	keys := []Key{{"b", "a"}, {"a", "b"}, {"a", "a"}, {"a-b", "a"}}
	slices.SortFunc(keys, Key.Compare)
	require.Equal(t, []Key{{"a", "a"}, {"a", "b"}, {"a-b", "a"}, {"b", "a"}}, keys)
}
