# The build needs network access only for Go modules and npm packages. The image holds the binary, CA certificates and
# the licenses of the console libraries.
# `make dist` builds the same layout without a container engine: keep tools/dist/image.go in step.
FROM docker.io/library/node:26-slim AS libraries
WORKDIR /src
COPY tools/ui tools/ui
RUN tools/ui/install.sh

FROM docker.io/library/golang:1.27 AS build
# Without it, make works out the version from the copied checkout.
ARG VERSION
# The version of Go's FIPS 140-3 module; see docs/reference/tls.md.
ARG GOFIPS140=off
WORKDIR /src
COPY go.mod go.sum go.work ./
RUN go mod download
COPY . .
COPY --from=libraries /src/redfish/ui/lib redfish/ui/lib
RUN CGO_ENABLED=0 GOFLAGS='-trimpath -tags=consolelibs' make build ${VERSION:+VERSION=$VERSION}

FROM scratch
# The documented deployment mounts its configuration here and starts the image without arguments.
WORKDIR /app
COPY --from=build /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
COPY --from=build /src/bin/kubevirt-redfish /app/kubevirt-redfish
COPY --from=libraries /src/redfish/ui/lib/LICENSES.txt /app/console-licenses.txt
USER 65532:65532
EXPOSE 8443 8080
ENTRYPOINT ["/app/kubevirt-redfish"]
