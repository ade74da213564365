/**
 * The answers that a teacher can give when asked what an unrecognized roster column or file field
 * means. `interpret` applies one to a student.
 */
export const meanings = {
  submitted: 'this is the submission time',
  late: 'this says whether work was late, or how late (numbers are days)',
  extension: "this is the student's own deadline, or extra time",
  days: 'this is an extension in days',
  hours: 'this is an extension in hours',
  until: "this is the student's own deadline",
  partner: 'students share their work with the people they name',
  team: 'students with the same value share their work',
  excused: 'these students get no grade',
  ignore: "this doesn't affect any grade",
} as const;

export type Meaning = keyof typeof meanings;
