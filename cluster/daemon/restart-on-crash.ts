/**
 * A shell script that runs a command and restarts it after a crash. Its first argument is the lock
 * file, and it only restarts while that file exists: a clean shutdown removes it, and so does
 * anyone who kills the daemon on purpose. It gives up after three restarts in a row. A run that
 * lasts over a minute resets the count.
 */
const restartScript = `
claim=$1
shift
ends=0
while :; do
  begun=$(date +%s)
  "$@"
  code=$?
  if [ $code -eq 0 ] || [ ! -e "$claim" ]; then exit $code; fi
  if [ $(($(date +%s) - begun)) -gt 60 ]; then ends=0; fi
  ends=$((ends + 1))
  if [ $ends -gt 3 ]; then exit $code; fi
  unset NODE_CHANNEL_FD
  sleep 1
done`;

/**
 * Wraps a command so that it restarts after a crash. The supervisor is a shell, which is cheaper
 * than another Node process.
 */
export function withRestartOnCrash(lockPath: string, command: readonly string[]): string[] {
  return ['sh', '-c', restartScript, 'course-cluster', lockPath, ...command];
}
