// Package secretstore shares sessions, accounts, subscriptions and the TLS key pair between replicas, each in one
// [Secret]. Of its siblings it imports only kubeapi.
package secretstore
