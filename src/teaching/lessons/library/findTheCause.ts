import type { BuiltInLesson } from '../lesson.ts';

export const findTheCause: BuiltInLesson = {
  id: 'find-the-cause',
  keywords:
    'mystery, diagnose, diagnosis, debug, troubleshoot, root cause, detective, puzzle, repair, homework',
  lesson: {
    title: 'Find the cause',
    goal: 'Diagnose six systems that do badly for a hidden reason.',
    minutes: 12,
    notes:
      'Every student gets cases of their own, and a cause may come twice. In class, press Present, let the room say what to look at and which size to try, and take a vote before you press Repair.',
    steps: [
      {
        title: 'Why is the vote so often wrong?',
        text: 'The majority decides each question. Watch the votes, and try more voters.',
        mystery: 'vote',
        notes: 'Ask what each cause would look like before anyone answers.',
      },
      {
        title: 'Why is this vote wrong?',
        text: 'This is another team. Its cause may be another one, or the same.',
        mystery: 'vote',
        notes:
          'Each row of the picture is one voter, and each column one question. Ask which of the two has a pattern.',
      },
      {
        title: 'Why is the service so slow?',
        text: 'Its servers share a lock and update each other. See who waits, and try other sizes.',
        mystery: 'service',
        notes:
          'A long lock and costly updates look alike at one size. Only the scaling curve tells them apart: one levels off, and the other falls.',
      },
      {
        title: 'Why is this service slow?',
        text: 'Two causes can look alike at one size, and still scale differently.',
        mystery: 'service',
        notes: 'Queues vary by chance. A slow server’s queue stays the longest, and is so at every size.',
      },
      {
        title: 'And the third service?',
        text: 'A healthy service also has a lock and updates, so seeing them proves nothing.',
        mystery: 'service',
        notes: 'Name a wrong cause on purpose, to show that a sensible remedy can do nothing.',
      },
      {
        title: 'Why does the cluster answer late?',
        text: 'Clients wait 250\u00a0ms for a majority to store a command. Followers should reply to each AppendEntries at once. A healthy cluster loses a few messages too.',
        mystery: 'raft',
        notes: 'Pause, and follow one entry from the leader to a follower and back.',
      },
    ],
    takeaway:
      'One figure never names its cause. Look at each agent, change the size, and only then choose a remedy: the remedy for another cause does not help.',
    sources: [
      'Gunther, Guerrilla Capacity Planning, 2007 (the Universal Scalability Law).',
      'Ongaro & Ousterhout, In Search of an Understandable Consensus Algorithm, 2014.',
    ],
  },
};
