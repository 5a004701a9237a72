package redfish

import (
	"math"
	"sync"

	"github.com/hashicorp/golang-lru/v2/simplelru"
)

// sizedLRU is a cache that evicts the least recently used entries to stay within a number of bytes.
type sizedLRU[K comparable, V any] struct {
	budget int

	mu      sync.Mutex
	entries *simplelru.LRU[K, sized[V]]
	used    int
}

type sized[V any] struct {
	value V
	bytes int
}

// entryOverhead is about the bytes of an entry's list element and its share of the map.
const entryOverhead = 288

func newSizedLRU[K comparable, V any](budget int) *sizedLRU[K, V] {
	c := &sizedLRU[K, V]{budget: budget}
	c.entries, _ = simplelru.NewLRU(math.MaxInt, func(_ K, removed sized[V]) { c.used -= removed.bytes }) // the size is valid
	return c
}

func (c *sizedLRU[K, V]) get(key K) (V, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	entry, found := c.entries.Get(key)
	return entry.value, found
}

// add replaces the key's entry. bytes is the memory that the key and the value point to.
func (c *sizedLRU[K, V]) add(key K, value V, bytes int) {
	bytes += entryOverhead
	c.mu.Lock()
	defer c.mu.Unlock()
	c.entries.Remove(key)
	if bytes > c.budget {
		return // it would evict all others, and then itself
	}
	c.entries.Add(key, sized[V]{value, bytes})
	c.used += bytes
	for c.used > c.budget {
		c.entries.RemoveOldest()
	}
}
