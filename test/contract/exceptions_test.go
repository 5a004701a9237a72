package contract

// exceptions lists, by full name, the rows that by design run on only one backend. Keep README.md in sync.
var exceptions = map[string]exception{
	"TestAccess/TokenRequest":                                 {simulator, "its users and tokens are fixed at startup"},
	"TestAdmissionOfVMIs/only_KubeVirt_can_change_the_status": {simulator, "it lets every user do so, which tests use to stage a VMI"},
	"TestOwnership/an_orphaned_VMI_keeps_running":             {lab, "virt-controller stops the VMI if its watch of VMIs lags behind its watch of VMs"},
	"TestPruning/unknown_fields_of_a_DataVolume_are_dropped":  {lab, "its DataVolume schema allows all fields"},
}
