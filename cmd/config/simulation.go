package config

import "github.com/kubevirt-redfish/kubevirt-redfish/auth"

// ForSimulation returns the default for --simulate: loopback listeners, consoles, one admin user and one chassis per
// namespace.
func ForSimulation(password string, namespaces []string) *Config {
	c := Default()
	c.SystemIDConvention = Enhanced
	c.Console.Enabled = true
	c.Server.Host, c.Metrics.Listen = "127.0.0.1", "127.0.0.1:8080"
	for _, namespace := range namespaces {
		c.Chassis = append(c.Chassis, Chassis{Name: namespace, Namespace: namespace})
	}
	c.Authentication.Users = []User{{
		Username: "admin",
		Password: Password{Plain: password},
		Chassis:  []string{string(auth.AllChassis)},
		Role:     auth.Administrator,
	}}
	return c
}
