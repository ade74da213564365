admit() { kubectl patch networkpolicy cockpit --type merge -p "spec: {ingress: [$1]}"; }
crew='namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: airport-crew}}'
pilots="{from: [{$crew, podSelector: {matchLabels: {uniform: pilot}}}]}"

# reaches: one peer with both selectors
admit "$pilots"

# misses: app=pilot from each namespace
# says: a new Pod with `app=pilot`
admit '{from: [{namespaceSelector: {}, podSelector: {matchLabels: {app: pilot}}}]}'

# misses: another port stays open for all
# says: on port 9090
admit "$pilots, {ports: [{port: 9090}]}"
