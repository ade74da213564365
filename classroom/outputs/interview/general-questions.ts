import type { InterviewQuestion } from '../../../grader/index.ts';

/**
 * The questions that fit any solution. They're asked from memory, because any good programmer can
 * read their answers off the code.
 */
export const generalQuestions: readonly InterviewQuestion[] = [
  {
    question:
      'Take me through your solution. How did you split up the work, and what does each part work out for the next?',
    answer:
      "Compare what they say with the functions in their code. Names don't matter. If it's all one function, listen for its steps and their order.",
    guide: {
      full: "They describe the parts that their code really has, with a detail that the exercise doesn't dictate, such as a helper or the order of two steps.",
      partial: 'They get the outline right, but add a detail of their own only when prompted.',
      none: "They only repeat the exercise's rules, or describe code that isn't there.",
    },
    followUp: {
      question: 'Take one of the parts that you just named. What goes in, and what comes out?',
      answer: 'It should match the parameters and the result of that part of their code.',
    },
  },
  {
    question:
      'What does your code keep track of, in its fields or variables? What exactly do the most important ones hold?',
    answer:
      'Compare what they say with the fields of their class. If there is no class, look at the collections and counters that their functions build up.',
    guide: {
      full: 'They say what the main ones hold and in what form, such as a map from each key to its versions.',
      partial: "They know what's tracked, but not in what form.",
      none: "They only name the inputs and the result, or describe data that the code doesn't keep.",
    },
    followUp: {
      question: 'Take one of them. When does your code set or change it, and what reads it later?',
      answer: 'Search their code for that field or variable, and compare.',
    },
  },
];
