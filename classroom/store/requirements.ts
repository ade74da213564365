import * as v from 'valibot';

export const ClassRequirementsSchema = v.object({
  /** See `graderVersion`. */
  course: v.string(),
  sandbox: v.picklist(['required', 'auto', 'none']),
});

/** What a class requires of every worker, so that they all reach the same verdicts. */
export type ClassRequirements = Readonly<v.InferOutput<typeof ClassRequirementsSchema>>;
