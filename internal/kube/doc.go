// Package kube holds what the server, the controller and the commands must know alike about a hosting cluster: quantities,
// storage classes, the refusal of a quota, and Harvester's webhooks. It does no I/O.
package kube
