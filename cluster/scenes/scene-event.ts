/** What a scene tells while it plays, in the order in which it happened. */
export type SceneEvent =
  /** "Your cluster starts." */
  | { kind: 'preparing'; text: string }
  /** What the scene does, and the same with kubectl or etcdctl. */
  | { kind: 'step'; text: string; commands: readonly string[] }
  /** The learner's file at work, in few words. */
  | { kind: 'call'; exercise: string; asked: string; answered: string; meaning: string }
  /** What the cluster shows because of it. */
  | { kind: 'seen'; text: string }
  /** Always the last. If it is not ok, the text says what happened and what to do. */
  | { kind: 'end'; ok: boolean; text: string };
