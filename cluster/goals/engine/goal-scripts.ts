// The commands of the Pods that goals create in code. Without isolation, only these and the ones in
// a goal's manifests start without the learner's consent.

/** Keeps a trial Pod running while a check uses it. */
export const idleCommand = ['sleep', '90'];

export const serviceAccountPath = '/var/run/secrets/kubernetes.io/serviceaccount';

/**
 * Builds an API caller's shell script. Inside `loop`, `ask QUERY` lists the ConfigMaps in the Pod's
 * namespace.
 */
function buildCallerScript(namespace: string, loop: string): string {
  return `account="$POD_FILES${serviceAccountPath}"
ask() {
  curl -sf -o /dev/null --cacert "$account/ca.crt" \\
    -H "Authorization: Bearer $(cat "$account/token")" \\
    "https://kubernetes.default.svc/api/v1/namespaces/${namespace}/configmaps$1"
}
while true; do ${loop}; done`;
}

export const ambulanceScript = buildCallerScript('ambulance', "ask ''; sleep 2");
/** Mimics an informer, which lists again whenever its watch ends. */
export const kitchenScript = buildCallerScript('kitchen', "ask ''; ask '?watch=true'; sleep 1");

/** Renders one reel in `film-lab`. */
export const renderScript = `gpus=$(echo $GPU_DEVICE_0 $GPU_DEVICE_1 $GPU_DEVICE_2 $GPU_DEVICE_3 $GPU_DEVICE_4)
echo "Rendering reel $JOB_COMPLETION_INDEX on $gpus"
case $gpus in
  'gpu-0 gpu-3' | 'gpu-1 gpu-4') ;;
  *gpu-2*) echo 'error: out of memory on gpu-2'; exit 1 ;;
  *) echo 'error: expected two GPUs with a link between them'; exit 1 ;;
esac
if [ "$JOB_COMPLETION_INDEX" = "$DAMAGED_REEL" ]; then echo 'error: the reel is damaged'; exit 3; fi
sleep "$SECONDS_PER_REEL" && echo Done`;

/** It ends with a pause, because the collector can only look up the labels of a Pod that exists. */
export const lifeboatScript = `echo "on watch on $NODE"
echo "distress call from the trawler Marigold, position $POSITION"
curl -sf -m 2 radio || echo "couldn't alert the crew: the radio doesn't respond"
sleep 2`;

export const backupCommand = ['curl', '-sS', 'http://database/backup'];
export const fullBackupCommand = ['curl', '-sS', 'http://database/backup/full'];

/** The commands, by goal. */
export const goalCommands: Readonly<Record<string, readonly string[][]>> = {
  ambulance: [['sh', '-c', ambulanceScript]],
  bookshop: [backupCommand, fullBackupCommand],
  'film-lab': [['sh', '-c', renderScript]],
  kitchen: [['sh', '-c', kitchenScript]],
  lifeboat: [['sh', '-c', lifeboatScript]],
};
