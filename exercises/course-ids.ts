/**
 * The ID of the optional lesson on TypeScript. Learners look it up in the middle of other work, so
 * it's on no path, and reading it doesn't move them. It's known by its ID rather than by its front
 * matter, because progress is also updated where no lessons are loaded.
 */
export const primerId = 'course/typescript';

/** The ID of the story, a simulation of the whole cluster that belongs to no single exercise. */
export const storyId = 'course/story';

/**
 * The outage that the core path leads to. Its chain runs through a failed liveness probe and a
 * Service without ready Pods, which the core path teaches, and it needs nothing but kubectl. The
 * others depend on admission webhooks, preemption, etcd's quota or flow control.
 */
export const firstOutageId = 'bookshop';

/** The goal that follows the last milestone, and the lesson that prepares for it. */
export const finalProject = { goal: 'concierge', lesson: 'controllers/client-libraries' } as const;

/** The lesson that follows the core path's finale. It runs the real kube-apiserver, which needs Linux. */
export const realApiserverLessonId = 'addons/the-real-one';
