import { type FlowDecision, type FlowLimits, type FlowRequest, NotImplemented } from 'course/kit';

/** Decides which requests run, wait or get rejected. The design is up to you. */
export class FlowControl {
  constructor(limits: FlowLimits) {
    throw new NotImplemented('FlowControl');
  }

  /** Called when a request arrives. `now` is in milliseconds. Returns decisions about this request or waiting ones. */
  arrive(request: FlowRequest, now: number): FlowDecision[] {
    throw new NotImplemented('arrive');
  }

  /** Called when a request you started finishes, freeing its seat. Returns decisions about waiting requests. */
  finish(id: number, now: number): FlowDecision[] {
    throw new NotImplemented('finish');
  }
}
