front:
  heading: Learn how Kubernetes works by building it
  promise: Write the scheduler, the controllers, the kubelet, the apiserver and etcd in TypeScript, one small step at a time. Then watch your code run a cluster.
  start: Start
  startNote: In your browser. No sign-up.
  read: Read
  aboutRead: Each short lesson explains one idea behind Kubernetes. <a href="{first}">Read the first one</a>.
  write: Write
  aboutWrite: Fill in one file, a step at a time. The tests check off each step and show you the first thing to fix.
  watch: Watch
  aboutWatch: Your code runs in a cluster from the very first step, so you can see what it decides and what a bug does.
  footer: Nothing is uploaded. Your work is saved only in this browser, which may delete it, so download a copy from the workbench now and then. The course is MIT licensed. <a href="{licenses}">Third-party licenses</a>
playground:
  legend: An interactive cluster
  cluster: The cluster
  less: Remove a replica
  more: Add a replica
  notLoaded: The cluster starts once its JavaScript has loaded.
  noCluster: The cluster failed to start. Reload the page to try again.
  replica: 1 replica
  replicas: '{count} replicas'
  narration: Narration
  back: Back
  pause: Pause
  play: Play
  step: Step
  editor: The chooseNode function
  function: Your function
  chooses: <b>Your code</b> picks each Pod’s node
  change: Edit the code, or pick
  at random: at random
  the first: the first
  the last: the last
  lastCall: Latest call
  noCall: This version hasn’t been called yet.
  challenge: Can you spread the Pods evenly? That’s <a href="{warmUp}">the warm-up</a>.
  praise: <b>Well done! Your function spreads the Pods evenly.</b> The warm-up has harder cases, such as nodes that are busy or down.
  toWarmUp: Continue to the warm-up
  continue: Continue
  smallPrint: This is the course’s own cluster, running in your tab. Its machines are simulated, and it fast-forwards through waits.
