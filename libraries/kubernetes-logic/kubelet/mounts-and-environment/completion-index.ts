/** The annotation that holds a Pod's index in an Indexed Job. */
export const completionIndex = 'batch.kubernetes.io/job-completion-index';

/** The environment variable that exposes the index to the Pod's containers. */
export const indexVariable = 'JOB_COMPLETION_INDEX';
