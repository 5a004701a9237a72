#!/bin/sh
# generate.sh HELM DIR: renders the chart into the kustomize directories of DIR, which is this directory or a copy of it.
set -eu
helm=$1
root=$(cd "$(dirname "$0")/.." && pwd)
config_schema=$root/schemas/config.schema.json
cd "$2"
rendered=$(mktemp -d)
trap 'rm -r "$rendered"' EXIT

sed -E "s/^(version|appVersion): .*/\1: $(cat "$root/internal/version/VERSION")/" chart/Chart.yaml >"$rendered/Chart.yaml"
cp "$rendered/Chart.yaml" chart/Chart.yaml

# A chart cannot refer to files outside it, so it gets copies of the CRDs and of the configuration's schema. The chart
# supplies the user that this schema requires.
rm -rf chart/files/crd
cp -r base/crd chart/files/crd
{
	sed '/^    "config":$/q' chart/values.schema.json
	sed -E -e '/"\$(schema|id)":|"required": \["(authentication|users)"\]/d' -e 's|"#/|"#/definitions/config/|' -e 's/^/    /' "$config_schema"
	printf '  }\n}\n'
} >"$rendered/schema"
cp "$rendered/schema" chart/values.schema.json

"$helm" template kubevirt-redfish chart --namespace kubevirt-redfish --kube-version 1.30.0 --values kustomize-values.yaml \
	--output-dir "$rendered" >/dev/null

header='# Generated from manifests/chart by make generate.'
for pair in server:base/server controller:base/controller rbac:rbac monitoring:overlays/monitoring; do
	from=$rendered/kubevirt-redfish/templates/${pair%:*} to=${pair#*:}
	[ -d "$from" ] || continue
	mkdir -p "$to"
	grep -lsxF "$header" "$to"/*.yaml | xargs rm -f
	for file in "$from"/*.yaml; do
		{ echo "$header" && sed -e 1d -e '/^# Source: /d' -e '/^$/d' "$file"; } >"$to/${file##*/}"
	done
done
