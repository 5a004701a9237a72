//go:build kubevirt1.8

package main

var newerCRDs []crdGenerator
