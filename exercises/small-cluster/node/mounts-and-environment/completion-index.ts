/** With this annotation, a Pod of an Indexed Job says which part of the work it has. */
export const completionIndex = 'batch.kubernetes.io/job-completion-index';

/** In this variable, its containers find the number. */
export const indexVariable = 'JOB_COMPLETION_INDEX';
