simulation:
  label: Simulation
  step: Step
  back: Back
  play: Play
  pause: Pause
  reset: Reset
  newRun: New run
  aboutNewRun: Start over with different random events
  speed: Speed
  slow: Slow
  normal: Normal
  fast: Fast
  fastest: Fastest
  choices: Choices ({count})
  chosen: 'You:'
  unavailable: That choice isn’t available right now.
  log: What happened
  yourCode: 'Your code: {part}'
  over: You can go back, or reset to start over.
  loading: Loading…
  loadFailed: Couldn’t load the simulation. Check your connection and try again, or reload the page.
  retry: Try again
  needsScripts: This is the simulation’s first frame. Turn on JavaScript to play it.
  withYourCode: Run it with your code
