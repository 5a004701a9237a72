# Importer pods (CDI's and the server's) follow redirects, so this restricts them to the default datavolume.sources. Narrow
# it to match your configuration and apply it in each served namespace:
# kubectl apply -n NAMESPACE -f networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kubevirt-redfish-importers
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: media}
spec:
  podSelector:
    matchLabels: {app: containerized-data-importer, cdi.kubevirt.io: importer}
  policyTypes: [Egress]
  egress:
    - to: # image servers, proxies
        - ipBlock:
            cidr: 0.0.0.0/0
            # unspecified, loopback, link-local, two more cloud metadata addresses, multicast, reserved
            except: [0.0.0.0/8, 127.0.0.0/8, 169.254.0.0/16, 168.63.129.16/32, 100.100.100.200/32, 224.0.0.0/4, 240.0.0.0/4]
        - ipBlock:
            cidr: ::/0
            except: ["::/127", fe80::/10, "fd00:ec2::254/128", ff00::/8]
    # DNS at any address: NodeLocal DNSCache listens on a link-local one.
    - ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}, {protocol: UDP, port: 5353}, {protocol: TCP, port: 5353}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kubevirt-redfish-own-importers
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: media}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/managed-by: kubevirt-redfish, app.kubernetes.io/component: importer}
  policyTypes: [Egress]
  egress:
    - to: # image servers, proxies
        - ipBlock:
            cidr: 0.0.0.0/0
            # as above
            except: [0.0.0.0/8, 127.0.0.0/8, 169.254.0.0/16, 168.63.129.16/32, 100.100.100.200/32, 224.0.0.0/4, 240.0.0.0/4]
        - ipBlock:
            cidr: ::/0
            except: ["::/127", fe80::/10, "fd00:ec2::254/128", ff00::/8]
    # DNS at any address: NodeLocal DNSCache listens on a link-local one.
    - ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}, {protocol: UDP, port: 5353}, {protocol: TCP, port: 5353}]
