// Package apitest has API servers and clients for tests.
package apitest
