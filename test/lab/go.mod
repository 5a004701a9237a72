module github.com/kubevirt-redfish/kubevirt-redfish/test/lab

go 1.27.0

require (
	github.com/stretchr/testify v1.12.1
	go.yaml.in/yaml/v3 v3.0.6
)
