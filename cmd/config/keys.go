package config

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
)

// fieldsByKey maps YAML keys to struct field indexes.
func fieldsByKey(section reflect.Type) map[string]int {
	keys := map[string]int{}
	for i := range section.NumField() {
		if key := section.Field(i).Tag.Get("yaml"); key != "" {
			keys[key] = i
		}
	}
	return keys
}

func unknownKeyMessage(path, key string, siblings map[string]int) string {
	nearest, distance := "", len(key)/2+1 // at most half the letters may differ
	for _, candidate := range slices.Sorted(maps.Keys(siblings)) {
		if d := editDistance(strings.ToLower(key), candidate); d < distance {
			nearest, distance = join(path, candidate), d
		}
	}
	if nearest == "" {
		nearest = findMisplacedKey(reflect.TypeFor[Config](), "", key)
	}
	if nearest == "" {
		return "unknown key; valid keys are " + strings.Join(slices.Sorted(maps.Keys(siblings)), ", ")
	}
	return fmt.Sprintf("unknown key; did you mean %s?", nearest)
}

// findMisplacedKey returns the path of key in another section, or "".
func findMisplacedKey(section reflect.Type, path, key string) string {
	keys := fieldsByKey(section)
	if _, ok := keys[key]; ok && path != "" {
		return join(path, key)
	}
	for _, name := range slices.Sorted(maps.Keys(keys)) {
		child, keyPath := section.Field(keys[name]).Type, join(path, name)
		if child.Kind() == reflect.Slice {
			child, keyPath = child.Elem(), keyPath+"[]"
		}
		if child.Kind() != reflect.Struct {
			continue
		}
		if found := findMisplacedKey(child, keyPath, key); found != "" {
			return found
		}
	}
	return ""
}

// editDistance returns the Levenshtein distance.
func editDistance(a, b string) int {
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		diagonal := row[0]
		row[0] = i + 1
		for j := range len(b) {
			cost := 1
			if a[i] == b[j] {
				cost = 0
			}
			diagonal, row[j+1] = row[j+1], min(row[j+1]+1, row[j]+1, diagonal+cost)
		}
	}
	return row[len(b)]
}
