package kubeapi

func DataVolumePath(namespace string) string {
	return "/apis/cdi.kubevirt.io/v1beta1/namespaces/" + namespace + "/datavolumes"
}

func VMPath(namespace string) string {
	return "/apis/kubevirt.io/v1/namespaces/" + namespace + "/virtualmachines"
}

func PVCPath(namespace string) string {
	return "/api/v1/namespaces/" + namespace + "/persistentvolumeclaims"
}

func PodPath(namespace string) string { return "/api/v1/namespaces/" + namespace + "/pods" }

func VMIPath(namespace string) string {
	return "/apis/kubevirt.io/v1/namespaces/" + namespace + "/virtualmachineinstances"
}

func VMISubresourcePath(namespace, name, subresource string) string {
	return "/apis/subresources.kubevirt.io/v1/namespaces/" + namespace + "/virtualmachineinstances/" + name + "/" + subresource
}
