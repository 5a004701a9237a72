package doctor

import (
	"cmp"
	"context"
	"crypto/x509"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/permission"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func (in *installation) checkStorage(ctx context.Context) report {
	scopes, r := in.scopes()
	settings := &in.config.DataVolume
	if len(scopes) == 0 {
		scopes = []scope{{storageClass: settings.StorageClass}}
	}
	for _, class := range distinct(scopes, func(s scope) string { return s.storageClass }) {
		r = append(r, in.platform.CheckMediaStorage(class, corev1.PersistentVolumeAccessMode(settings.AccessMode), corev1.PersistentVolumeMode(settings.VolumeMode)))
		r = append(r, in.checkSharedImports(ctx, class)...)
	}
	return distinct(r, func(r result) result { return r })
}

// checkSharedImports knows the storage on which ReadWriteMany means two nodes during a migration.
func (in *installation) checkSharedImports(ctx context.Context, className string) report {
	if !in.config.DataVolume.ShareImports {
		return nil
	}
	var classes storagev1.StorageClassList
	if err := in.client.List(ctx, &classes); err != nil {
		return in.notChecked(err)
	}
	class := vmpolicy.StorageClass(classes.Items, className)
	if class == nil {
		return nil
	}
	isMigratableLonghorn := class.Provisioner == "driver.longhorn.io" && class.Parameters["migratable"] == "true"
	if !isMigratableLonghorn && class.Provisioner != "linstor.csi.linbit.com" {
		return nil
	}
	return report{warning.Because("Storage class %s attaches a Block volume to at most two nodes, so a third VM cannot start with a shared image.", class.Name).
		WithFix("set datavolume.share_imports to false")}
}

func (in *installation) checkCABundles(ctx context.Context) report {
	scopes, r := in.scopes()
	bundles := distinct(scopes, func(s scope) client.ObjectKey { return client.ObjectKey{Namespace: s.namespace, Name: s.caBundle} })
	bundles = slices.DeleteFunc(bundles, func(key client.ObjectKey) bool { return key.Name == "" })
	if len(bundles) == 0 && in.config.DataVolume.CertConfigMap == "" {
		return nil
	}
	for _, key := range bundles {
		r = append(r, in.checkCABundle(ctx, key)...)
	}
	return orPassed(r, "Each datavolume.cert_config_map exists and holds a certificate.")
}

func (in *installation) checkCABundle(ctx context.Context, key client.ObjectKey) report {
	if len(validation.IsDNS1123Subdomain(key.Name)) > 0 {
		return report{failed.Because("%q is not the name of a ConfigMap.", key.Name).WithFix("correct datavolume.cert_config_map")}
	}
	var bundle corev1.ConfigMap
	create := fmt.Sprintf("with the image server's CA in ca.crt, run: kubectl create configmap %s -n %s --from-file=ca.crt", key.Name, key.Namespace)
	switch err := in.client.Get(ctx, key, &bundle); {
	case isAbsent(err):
		return report{failed.Because("ConfigMap %s does not exist, so HTTPS imports in that namespace fail.", key).WithFix(create)}
	case err != nil:
		return in.notChecked(err)
	case !x509.NewCertPool().AppendCertsFromPEM([]byte(strings.Join(slices.Collect(maps.Values(bundle.Data)), "\n"))):
		return report{failed.Because("ConfigMap %s holds no PEM certificate.", key).WithFix(create + " --dry-run=client -o yaml | kubectl replace -f -")}
	}
	return nil
}

// cdiSkipsVerification reads the CRD, because distributions renumber CDI's versions.
func (in *installation) cdiSkipsVerification(ctx context.Context) (bool, error) {
	crd, err := in.readCRD(ctx, "datavolumes.cdi.kubevirt.io")
	return err == nil && keepsField(crd, "v1beta1", "spec", "source", "http", "insecureSkipVerify"), err
}

// checkImageVerification warns of the setting that turns verification off for all image servers.
func (in *installation) checkImageVerification(context.Context) report {
	if !in.config.DataVolume.AllowInsecureTLS {
		return nil
	}
	return report{warning.Because("datavolume.allow_insecure_tls is set, so anyone who can intercept the download of an ISO can replace it.").
		WithFix("remove it, and list only the servers that cannot be verified, such as Ironic, in datavolume.insecure_hosts")}
}

// unverifiedKey returns the key with which the configuration skips verification of image servers, or "".
func (in *installation) unverifiedKey() string {
	switch settings := &in.config.DataVolume; {
	case settings.AllowInsecureTLS:
		return "datavolume.allow_insecure_tls"
	case len(settings.InsecureHosts) > 0:
		return "datavolume.insecure_hosts"
	default:
		return ""
	}
}

// checkUnverifiedImports fails only if the configuration skips verification. Otherwise only some requests do.
func (in *installation) checkUnverifiedImports(ctx context.Context) report {
	settings := &in.config.DataVolume
	switch skips, err := in.cdiSkipsVerification(ctx); {
	case isAbsent(err):
		return in.notChecked(blockedBy("cdi"))
	case err != nil:
		return in.notChecked(err)
	case skips:
		return report{passed.Because("CDI can import over HTTPS without verification.")}
	case settings.BuiltInImporter:
		return in.checkImporter(ctx)
	case in.unverifiedKey() != "":
		return report{failed.Because("With CDI before 1.66, %s needs the built-in importer, which is off.", in.unverifiedKey()).
			WithFix("verify the image servers with datavolume.cert_config_map instead, upgrade CDI, or turn the importer on")}
	}
	return report{passed.Because("CDI is older than 1.66 and the built-in importer is off, so HTTPS imports need a verified certificate.")}
}

func (in *installation) checkImporter(ctx context.Context) report {
	status, affected := warning, "requests with VerifyCertificate: false need"
	if key := in.unverifiedKey(); key != "" {
		status, affected = failed, key+" needs"
	}
	grants, incomplete := in.importerGrants()
	r := append(in.checkGrants(ctx, grants...), in.checkImporterRepository(ctx)...)
	for i := range r {
		if r[i].Status == failed {
			r[i].Status, r[i].Reason = status, fmt.Sprintf("With CDI before 1.66, %s the built-in importer. %s", affected, r[i].Reason)
		}
	}
	return orPassed(slices.Concat(r, in.checkImporterImage(), incomplete), "CDI is older than 1.66, and the built-in importer has its permissions.")
}

func (in *installation) importerGrants() (grants []grant, incomplete report) {
	namespaces, incomplete := in.vmNamespaces()
	core := func(p permission.Permission) bool { return p.Group == "" } // it also runs without OpenShift's SCC
	for _, namespace := range namespaces {
		grants = append(grants, grant{to: in.server, kind: clusterRole, role: importerRole, namespace: namespace, required: always, only: core})
	}
	if in.config.DataVolume.ImporterImage == "" {
		ownImage := func(p permission.Permission) bool { return p.Resource == "pods" }
		grants = append(grants, grant{to: in.server, kind: role, role: "kubevirt-redfish-own", namespace: in.namespace, required: always, only: ownImage})
	}
	return grants, incomplete
}

func (in *installation) checkImporterImage() report {
	if in.unverifiedKey() == "" || in.config.DataVolume.ImporterImage != "" || len(in.server.Pod().ImagePullSecrets) == 0 {
		return nil
	}
	return report{warning.Because("The built-in importer runs the image %s in the VMs' namespaces, without the server's pull secrets.", in.server.Container().Image).
		WithFix("set datavolume.importer_image to an image that the default ServiceAccount of those namespaces can pull")}
}

// importerImageKey annotates the importer's role with the image that the admission policy admits.
const importerImageKey = markers.Prefix + "importer-image"

// repositoryOf drops the tag and digest of an image, as that policy does.
var repositoryOf = regexp.MustCompile(`^([^/]*/)*[^:@]*`).FindString

func (in *installation) checkImporterRepository(ctx context.Context) report {
	var live rbacv1.ClusterRole
	if err := in.client.Get(ctx, client.ObjectKey{Name: importerRole}, &live); isAbsent(err) {
		return nil
	} else if err != nil {
		return in.notChecked(err)
	}
	image := cmp.Or(in.config.DataVolume.ImporterImage, in.server.Container().Image)
	admitted, limited := live.Annotations[importerImageKey]
	if !limited || repositoryOf(image) == repositoryOf(admitted) {
		return nil
	}
	return report{failed.Because("Its pods would be denied: they run %s, but ClusterRole %s admits only the repository %s.", image, importerRole, repositoryOf(admitted)).
		WithFix(fmt.Sprintf("with Helm, set importer.image=%s; with kustomize, patch the annotation %s of that role to this image", image, importerImageKey))}
}
