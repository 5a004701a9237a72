package media

import (
	"errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// checkLogin refuses a login that lacks its password. It also refuses one while the source may have a redirect that the probe has not seen, because CDI repeats a login
// after every redirect.
//
// A source that only the importer can reach is imported as it is, but only if the importer has a network of its own.
// Otherwise a source that fails the probe may just be restarting.
func (in *insertion) checkLogin() error {
	if errors.Is(in.probed.doubt, imagesource.ErrNoPassword) {
		return redfish.Refuse(redfish.ErrInvalid, remedy.SetImageLogin.For("The source requires a password."))
	}
	importerGetsLogin := in.UserName != "" && in.probed.Foreign == ""
	isOnImporterNetwork := in.settings.Network != "" && !in.probed.Slow
	if !importerGetsLogin || !in.probed.Pending || isOnImporterNetwork {
		return nil
	}
	return kubeapi.Unavailable("The source could not be asked about redirects ("+in.probed.doubt.Error()+
		"), so the login could reach another host. Retry, let the service reach and trust the source, or use a URL that needs no login.", nil)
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
