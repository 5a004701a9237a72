package secretstore

import "encoding/json"

// formatVersion is the version of the stored values. Values of other versions are preserved.
const formatVersion = 1

// decodeEntries returns the entries of a Secret that decode accepts.
func decodeEntries[K ~string, V any](data map[string][]byte, decode func(K, []byte) (V, bool)) map[K]V {
	entries := make(map[K]V, len(data))
	for key, value := range data {
		if entry, ok := decode(K(key), value); ok {
			entries[K(key)] = entry
		}
	}
	return entries
}

// encodeEntries makes data hold the entries, each as the JSON of stored(entry). It preserves values that decode rejects.
func encodeEntries[K ~string, V any](data map[string][]byte, entries map[K]V, decode func(K, []byte) (V, bool), stored func(V) any) (err error) {
	for key, value := range data {
		if _, kept := entries[K(key)]; kept {
			continue
		}
		if _, valid := decode(K(key), value); valid {
			delete(data, key)
		}
	}
	for key, entry := range entries {
		if data[string(key)], err = json.Marshal(stored(entry)); err != nil {
			return err
		}
	}
	return nil
}
