/apis/kubevirt.io/v1/namespaces/cp/virtualmachineinstances/prod-0: 445887c5-051c-4e0c-80da-50faa2d80689
/apis/kubevirt.io/v1/namespaces/cp/virtualmachineinstances/prod-1: 64bbac99-9195-4d86-8621-c0664612e64f
/apis/kubevirt.io/v1/namespaces/cp/virtualmachineinstances/prod-2: 0205865b-3b32-4b26-8ed6-fc7f35deefa4
/apis/kubevirt.io/v1/namespaces/damaged/virtualmachineinstances/edge-0: 17aa44c8-edd2-42d4-a57d-4a21eb4b4b4b
/apis/kubevirt.io/v1/namespaces/damaged/virtualmachineinstances/edge-1: 6a1bd7e3-00bc-4007-9e71-add6f18a2f77
/apis/kubevirt.io/v1/namespaces/damaged/virtualmachineinstances/edge-2: 8f65ab33-17d7-457c-9ae8-bd424dfb0b9c
/apis/kubevirt.io/v1/namespaces/installing/virtualmachineinstances/fresh-1: 4bb69bf9-8ea4-457d-b485-95bbac20a599
/apis/kubevirt.io/v1/namespaces/restored/virtualmachineinstances/solo-0: 88d04e3f-cd40-4b5a-ae07-f9e5d649dcc6
