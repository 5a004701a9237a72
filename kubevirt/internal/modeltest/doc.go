// Package modeltest builds machines, media and volumes for tests.
package modeltest
