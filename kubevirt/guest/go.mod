// The guest model is a separate module so that the lab, which builds with older Kubernetes modules than the
// product, can import it.
module github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest

go 1.26.0

require github.com/stretchr/testify v1.11.1

require (
	github.com/davecgh/go-spew v1.1.1 // indirect
	github.com/pmezard/go-difflib v1.0.0 // indirect
	gopkg.in/yaml.v3 v3.0.1 // indirect
)
