/** Thrown when the course's own code fails in a simulation. */
export class SimulationInternalError extends Error {
  override readonly name = 'SimulationBroke';
}

/** Thrown when the simulation is closed while an operation is pending. */
export class SimulationClosedError extends Error {
  override readonly name = 'SimulationClosed';
}
