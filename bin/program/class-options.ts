import { Option } from 'commander';

export const outOption = () =>
  new Option('--out <dir>', "the class's output folder").makeOptionMandatory();

/** Also reads COURSE_DATABASE, which keeps a password out of the process list. */
export const databaseOption = (description: string) =>
  new Option('--database <address>', `${description}: postgres://USER@HOST/NAME`).env(
    'COURSE_DATABASE',
  );

export const sandboxOption = () =>
  new Option('--sandbox <how>', 'required: bubblewrap only; auto: the best available sandbox')
    .choices(['required', 'auto'])
    .default('required');

export const teamOption = () =>
  new Option('--team', "apply this to the student's whole team; naming the team does too");
