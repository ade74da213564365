# Each scenario works on a copy, because setting the goal up never resets the learner's files.
mkdir -p "$WORKSPACE/shipyard-copy"
cd "$WORKSPACE/shipyard-copy"
reset() { rm -f ./*; cp -R ../shipyard/. .; rm -f ./*.log; }
greet() { sed -i "s/greeting = .*/greeting = '$1';/" server.js; }
load() { node build.js "shipyard:$1"; course cluster load "$PWD/image.tar"; }
settle() { kubectl rollout status deployment shipyard; }
ship() { load "$1"; kubectl set image deployment/shipyard "*=shipyard:$1"; settle; }
deploy() { kubectl create deployment shipyard --replicas=2 "$@"; }
expose() { kubectl expose deployment shipyard --port=80 "$@"; }
ignore_env() { sed -i "s/ignored = \[/ignored = ['.env', /" build.js; }
restore_build() { cp ../shipyard/build.js ../shipyard/.env .; }

# reaches: the hints
reset
greet 'Ahoy, version 1'
load 1
deploy --image=shipyard:1
expose --target-port=8080
# then passes
kubectl exec deployment/customer -- curl -sS shipyard | grep 'version 1'
greet 'Ahoy, version 2'
cp ../shipyard/load-test.log .
ship 2-large
# then says: would have to download 3.1 MB
rm -f ./*.log
ship 2
# then passes
test "$(kubectl exec deployment/shipyard -- node -p 'fs.readdirSync("/app")')" = "[ 'server.js' ]"
tar -xOf image.tar layer-3.tar | tar -tv | grep app/.wh..env
tar -xOf image.tar layer-2.tar | tar -xO app/.env | grep PASSWORD=
ignore_env
ship 3

# reaches: every shortcut to the two versions is refused, and one tag serves for all builds
reset
deploy --image=hashicorp/http-echo -- /http-echo -listen=:8080 '-text=Ahoy, version 1'
expose --target-port=8080
# then says: isn't running any of the images
kubectl delete deployment,service shipyard
load latest
deploy --image=shipyard
expose
# then says: goes to port 80 of a Pod, and gets no response
kubectl patch service shipyard -p 'spec: {ports: [{port: 80, targetPort: 8080}]}'
# then says: "Hello, world" instead of "Ahoy, version 1"
greet 'Ahoy, version 1'
load latest
kubectl rollout restart deployment shipyard
# then passes
greet 'Ahoy, version 2'
kubectl create configmap server --from-file=server.js
kubectl patch deployment shipyard -p '
spec: {template: {spec: {
  volumes: [{name: server, configMap: {name: server}}],
  containers: [{name: shipyard, volumeMounts: [{name: server, mountPath: /app}]}]}}}'
# then says: has the same files as version 1
kubectl rollout undo deployment shipyard
settle
load latest
# then says: "Ahoy, version 1" instead of "Ahoy, version 2"
sed -i 's/tar(readApp())/tar({ ...readNode(), ...readApp() })/' build.js
load latest
kubectl rollout restart deployment shipyard
# then says: would have to download
restore_build
load latest
kubectl rollout restart deployment shipyard
# then passes
rm .env
load latest
# then says: isn't running any of the images
kubectl rollout restart deployment shipyard

# reaches: every other place for the password is refused
reset
greet 'Ahoy, version 1'
load 1
deploy --image=shipyard:1
expose --target-port=8080
# then passes
greet 'Ahoy, version 2'
ship 2
# then passes
sed -i "/RUN rm/a tar({ '/app/.env': '' }), tar({ '/app/.wh..env': '' })," build.js
ship deleted-again
# then says: `shipyard:deleted-again` can still read
restore_build
echo PASSWORD=a-new-one > .env
ship changed
# then says: `shipyard:changed` can still read
restore_build
ignore_env
sed -i "s/Env: \[/Env: ['$(cat .env)', /" build.js
ship in-env
# then says: `shipyard:in-env` can still read
restore_build
ignore_env
echo "// $(cat .env)" >> server.js
ship in-code
# then says: `shipyard:in-code` can still read
sed -i /PASSWORD/d server.js
greet 'Ahoy, version 3'
kubectl create secret generic password --from-env-file=.env
kubectl set env deployment/shipyard --from=secret/password
ship 3
