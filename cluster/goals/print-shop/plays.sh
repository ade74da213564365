# reaches: a folder in memory
kubectl patch deployment print-shop -p 'spec: {template: {spec: {volumes: [{name: tmp, emptyDir: {medium: Memory, sizeLimit: 8Mi}}], containers: [{name: press, volumeMounts: [{name: tmp, mountPath: /tmp/}]}]}}}'

# misses: the shell goes on after the error
# says: no longer runs the print shop's original script
kubectl patch deployment print-shop --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/command/1","value":"-c"}]'
