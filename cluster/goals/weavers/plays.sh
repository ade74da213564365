kubectl patch deployment weavers -p 'spec: {template: {spec: {initContainers: [{name: loom, volumeMounts: [{name: patterns, mountPath: /patterns}]}]}}}'
shop() { kubectl patch deployment weavers -p "spec: {template: {spec: {containers: [{name: shop, $1}]}}}"; }

# reaches: a command asks for the page
shop 'readinessProbe: {httpGet: null, timeoutSeconds: 5, exec: {command: [sh, -c, "curl -sf http://$(hostname -i)/cloth.html"]}}'

# misses: the probe asks only for the port
# says: if the loom generated no page
shop 'readinessProbe: {httpGet: null, tcpSocket: {port: 80}}'
