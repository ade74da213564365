/** What came of asking a container. A failure can say why: `connection refused`. */
export type ProbeAnswer = 'success' | 'failure' | { readonly failure: string };

/** The container is being asked, and has not answered yet. It is asked again in the next round. */
export class NotAnsweredYet extends Error {
  override readonly name = 'NotAnsweredYet';

  constructor(container: string) {
    super(`${container} has not responded yet`);
  }
}
