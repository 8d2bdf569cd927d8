/** Which built-in lessons make up the course. It holds no steps, so a page that only links to a class stays light. */

export interface CourseClass {
  id: string;
  question: string;
  /** The id of the example whose thumbnail stands for it. */
  picture: string;
  /** The ids of the shorter lessons on its subject, which the Lessons page leaves out. */
  covers: readonly string[];
}

export const courseClasses: readonly CourseClass[] = [
  { id: 'class-1', question: 'Do more agents help?', picture: 'team-designs', covers: ['more-agents'] },
  {
    id: 'class-2',
    question: 'Do microservices scale better?',
    picture: 'microservices',
    covers: ['scaling', 'microservices'],
  },
  {
    id: 'class-3',
    question: 'Does communication grow exponentially?',
    picture: 'talk',
    covers: ['gossip', 'consensus'],
  },
  {
    id: 'class-4',
    question: 'Does sharing always help learners?',
    picture: 'shared-q-learning',
    covers: ['learning'],
  },
  { id: 'class-5', question: 'Are differences an obstacle?', picture: 'specialists', covers: ['trust'] },
  { id: 'class-6', question: 'What does robustness cost?', picture: 'self-healing', covers: ['robustness'] },
];

export const finalAssignments: readonly string[] = ['find-the-cause', 'design-a-team'];

export const electives: readonly string[] = ['industries', 'attempts', 'whole-system', 'programming'];

/** The classes and then the final assignments. */
export const courseOrder: readonly string[] = [...courseClasses.map(({ id }) => id), ...finalAssignments];

/** The id of the class that covers a lesson, or else the lesson's own. */
export const classFor = (lesson: string): string =>
  courseClasses.find(({ covers }) => covers.includes(lesson))?.id ?? lesson;

export const lessonsCoveredBy = (id: string): readonly string[] =>
  courseClasses.find((one) => one.id === id)?.covers ?? [];
