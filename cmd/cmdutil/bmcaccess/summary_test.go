package bmcaccess

import (
	"crypto/tls"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/kubeconfig"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/parallel"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
)

type jsonObject = map[string]any

func systemNamed(name, power string) jsonObject {
	return jsonObject{
		"PowerState": power, "VirtualMedia": jsonObject{"Members": []jsonObject{{"Id": "Cd"}}},
		"Oem": jsonObject{"KubeVirt": jsonObject{"Namespace": "a", "Name": name, "UID": name}},
	}
}

// laggingServer has a collection in which every VM is Off, while each VM's own URI says On.
type laggingServer struct {
	vms []*kubevirtv1.VirtualMachine
	// listed is the collection's members, and listStatus its status if that is not 200.
	listed     []jsonObject
	listStatus int
	requests   atomic.Int32
}

func newLaggingServer() *laggingServer {
	s := &laggingServer{}
	for i := range parallel.Limit + 1 {
		name := fmt.Sprint("vm-", i)
		s.vms = append(s.vms, &kubevirtv1.VirtualMachine{Namespace: "a", Name: name, UID: types.UID(name), ResourceVersion: "1"})
		s.listed = append(s.listed, systemNamed(name, "Off"))
	}
	return s
}

func (s *laggingServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	s.requests.Add(1)
	if name, isSystem := strings.CutPrefix(path.Base(r.URL.Path), "a."); isSystem {
		_ = json.NewEncoder(w).Encode(systemNamed(name, "On"))
	} else if s.listStatus != 0 {
		w.WriteHeader(s.listStatus)
	} else {
		_ = json.NewEncoder(w).Encode(jsonObject{"Members": s.listed})
	}
}

func (s *laggingServer) accesses(t *testing.T) (all []*Access) {
	t.Helper()
	server := httptest.NewServer(s)
	t.Cleanup(server.Close)
	finder := NewFinder(nil, kubeconfig.Cluster{}, Options{
		Service: bmc.Service(server.URL), Login: Login{Authorization: "Basic shared"}, Transport: bmcclient.Transport{TLS: &tls.Config{}}, Report: func(string) {},
	})
	t.Cleanup(finder.Close)
	for _, vm := range s.vms {
		access, err := finder.Find(t.Context(), Target{VM: vm})
		require.NoError(t, err)
		all = append(all, access)
	}
	return all
}

func TestListReadsAVMAtItsOwnURIUnlessTheCollectionSettlesIt(t *testing.T) {
	const odd = 7
	for name, change := range map[string]func(*laggingServer){
		"Kubernetes shows a VMI":            func(s *laggingServer) { s.vms[odd].Status.Created = true },
		"Kubernetes was not asked":          func(s *laggingServer) { s.vms[odd].ResourceVersion = "" },
		"the collection lacks it":           func(s *laggingServer) { s.listed[odd] = nil },
		"the collection has a former VM":    func(s *laggingServer) { s.listed[odd]["Oem"].(jsonObject)["KubeVirt"].(jsonObject)["UID"] = "old" },
		"its drives are not expanded":       func(s *laggingServer) { s.listed[odd]["VirtualMedia"] = jsonObject{} },
		"one of its drives is not expanded": func(s *laggingServer) { s.listed[odd]["VirtualMedia"] = jsonObject{"Members": []jsonObject{{}}} },
	} {
		t.Run(name, func(t *testing.T) {
			s := newLaggingServer()
			change(s)
			summaries, err := ListSummaries(t.Context(), s.accesses(t))
			require.NoError(t, err)
			require.Equal(t, "On", summaries[odd].Power())
			require.Equal(t, "Off", summaries[odd+1].Power())
			require.EqualValues(t, 2, s.requests.Load())
		})
	}
}

func TestListWorksWithAServerThatRefusesTheExpansion(t *testing.T) {
	s := newLaggingServer()
	s.listStatus = http.StatusBadRequest
	summaries, err := ListSummaries(t.Context(), s.accesses(t))
	require.NoError(t, err)
	for i := range s.vms {
		require.Equal(t, "On", summaries[i].Power())
	}
}

func TestListSendsARejectedLoginOnce(t *testing.T) {
	s := newLaggingServer()
	s.listStatus = http.StatusUnauthorized
	_, err := ListSummaries(t.Context(), s.accesses(t))
	require.True(t, bmcclient.HasStatus(err, http.StatusUnauthorized), err)
	require.EqualValues(t, 1, s.requests.Load())
}

func TestPowerStatusNeverTakesOffFromTheCollection(t *testing.T) {
	s := newLaggingServer()
	summaries, err := ReadSummaries(t.Context(), s.accesses(t))
	require.NoError(t, err)
	for i := range s.vms {
		require.Equal(t, "On", summaries[i].Power())
	}
}
