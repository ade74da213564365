mounts='"volumeMounts": [{"name": "news", "mountPath": "/news"}]'
editor='{"name": "editor", '"$mounts"'}'
ticker() { echo '"name": "ticker", "image": "busybox", "command": ["sh", "-c", "'"$1"'"], '"$mounts"; }
follow='tail -n +1 -F $POD_FILES/news/news.log'
change() {
  kubectl patch deployment newsroom -p '{"spec": {"template": {"spec": {"volumes": [{"name": "news", "emptyDir": {}}], '"$1"'}}}}'
}

# reaches: a second container follows the file
change '"containers": ['"$editor, {$(ticker "$follow")}]"

# reaches: an init container that keeps running
change '"containers": ['"$editor"'], "initContainers": [{"restartPolicy": "Always", '"$(ticker "$follow")}]"

# misses: the sidecar prints the file once
# says: new lines don't appear
change '"containers": ['"$editor, {$(ticker 'cat $POD_FILES/news/news.log; sleep 600')}]"

# misses: the file is printed three times a minute
# says: new lines don't appear
change '"containers": ['"$editor, {$(ticker 'sleep 3; while true; do cat $POD_FILES/news/news.log; sleep 20; done')}]"
