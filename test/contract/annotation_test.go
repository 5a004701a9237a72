package contract

func toObject(annotations map[string]string) object {
	out := object{}
	for key, value := range annotations {
		out[key] = value
	}
	return out
}

func (s *testNS) annotation(o object, key string) string {
	return o.text("metadata", "annotations", key)
}

func (s *testNS) annotateVMI(vmi, key, value string) {
	s.Helper()
	s.merge(vmis, vmi, object{"metadata": object{"annotations": object{key: value}}})
}

func (s *testNS) unannotateVMI(vmi, key string) {
	s.Helper()
	s.merge(vmis, vmi, object{"metadata": object{"annotations": object{key: nil}}})
}
