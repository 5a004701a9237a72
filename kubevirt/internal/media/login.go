package media

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// checkLogin refuses a login while the source may have a redirect that the probe has not seen, because CDI repeats a login
// after every redirect.
//
// A source that only the importer can reach is imported as it is, but only if the importer has a network of its own.
// Otherwise a source that fails the probe may just be restarting.
func (in *insertion) checkLogin() error {
	importerGetsLogin := in.UserName != "" && in.probed.Foreign == ""
	isOnImporterNetwork := in.settings.Network != "" && !in.probed.Slow
	if !importerGetsLogin || !in.probed.Pending || isOnImporterNetwork {
		return nil
	}
	return kubeapi.Unavailable("The login could reach another host, because the source's redirects could not be checked: "+in.probed.doubt.Error()+
		". Retry, let the service reach and trust the source, or use a URL that needs no login.", nil)
}

// forCDI returns the medium to create the volume from. If the source redirects to another host, as to a signed URL in
// object storage, CDI gets that URL and no login.
func (in *insertion) forCDI(medium *model.Medium) *model.Medium {
	if in.probed.Foreign == "" {
		return medium
	}
	redirected := *medium
	redirected.Image = in.probed.Foreign
	redirected.UserName = ""
	return &redirected
}
