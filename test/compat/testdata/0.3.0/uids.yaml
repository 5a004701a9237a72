/apis/kubevirt.io/v1/namespaces/adopted/virtualmachineinstances/master: b2bac2b2-4773-481b-86d2-68b6fa7ce382
/apis/kubevirt.io/v1/namespaces/adopting/virtualmachineinstances/server: ccfd6221-3b98-4be6-a522-b76a185d5fd9
/apis/kubevirt.io/v1/namespaces/checked/virtualmachineinstances/solo-0: 7320ca6c-297f-4f77-a5d4-666753732e7b
/apis/kubevirt.io/v1/namespaces/cp/virtualmachineinstances/prod-0: e6ce9377-2a4d-4304-a736-1c4602689257
/apis/kubevirt.io/v1/namespaces/cp/virtualmachineinstances/prod-1: b1868f26-2b4d-4625-a61b-792242c6e22a
/apis/kubevirt.io/v1/namespaces/cp/virtualmachineinstances/prod-2: be2e916b-bba8-4089-97ca-60251f9ee4d6
/apis/kubevirt.io/v1/namespaces/replacing/virtualmachineinstances/edge-0: fce1fa80-fdfb-41f4-9308-e4a0efd8b4c9
/apis/kubevirt.io/v1/namespaces/replacing/virtualmachineinstances/edge-2: da41523e-c000-457a-9f64-11e7bb848079
