import type { HelpLocation } from '../../common/store/dialogs.ts';

/** Pages that became a section of another, with their headings. */
const mergedPages: Readonly<Record<string, HelpLocation>> = {
  overview: { page: 'introduction', anchor: 'overview' },
  evaluations: { page: 'attempts', anchor: 'your-own-evaluation' },
  clusters: { page: 'cli', anchor: 'clusters' },
};

/** Headings of an earlier release, and where their subject is now. */
const movedSections: Readonly<Record<string, string>> = {
  'architecture#add-a-module': 'contributing#add-a-module',
  'architecture#demos': 'contributing#demos',
  'architecture#profiles': 'contributing#profiles',
  'architecture#add-a-parameter': 'contributing#add-a-parameter',
  'architecture#add-a-question': 'contributing#add-a-question',
  'architecture#add-an-example': 'contributing#add-an-example',
  'architecture#add-a-view-option': 'contributing#add-a-view-option',
  'architecture#development-scripts': 'contributing#development-scripts',
  'architecture#the-kernel': 'contributing#the-kernel',
  'architecture#live-sessions': 'contributing#live-sessions',
  'architecture#helpers-for-protocols': 'contributing#helpers-for-protocols',
  'architecture#add-a-lesson-step': 'contributing#add-a-lesson-step',
  'architecture#add-a-picture': 'contributing#add-a-picture',
  'architecture#add-a-reader': 'contributing#add-a-reader',
  'architecture#generated-files': 'contributing#generated-files',
  'architecture#make-a-release': 'contributing#make-a-release',
  'architecture#edits-in-the-playground': 'contributing#edits-in-the-playground',
  'architecture#how-code-loads': 'contributing#how-code-loads',
  'architecture#browsers-habits': 'contributing#browsers-habits',
  'architecture#architecture-and-contributing': 'architecture#architecture',
  'benchmarks#the-scaling-tab': 'benchmarks#the-page',
  'benchmarks#every-example-on-one-core-': 'benchmarks#the-page',
  'benchmarks#networks-with-loss-random-latency-and-crashes': 'benchmarks#the-simulator',
  'benchmarks#learning': 'benchmarks#the-simulator',
  'benchmarks#live-sessions': 'benchmarks#the-simulator',
  'benchmarks#questions-after-a-parameter-change': 'benchmarks#the-simulator',
  'benchmarks#workflows': 'benchmarks#the-simulator',
  'benchmarks#users-programs': 'benchmarks#the-simulator',
  'benchmarks#recorded-attempts': 'benchmarks#lessons-traces-and-tables',
  'clusters#running-studies-on-a-cluster': 'cli#clusters',
  'clusters#testing-the-recipes': 'contributing#tests',
  'getting-started#1-watch-a-system': 'getting-started#1-watch-the-group-learn',
  'getting-started#2-change-it-and-compare': 'playground#compare-runs',
  'getting-started#3-edit-the-network': 'playground#edit-the-network',
  'getting-started#4-cause-a-failure': 'getting-started#3-break-it-and-repair-it',
  'getting-started#5-see-how-it-scales': 'getting-started#4-see-how-it-scales',
  'getting-started#2-break-it-and-repair-it': 'getting-started#3-break-it-and-repair-it',
  'getting-started#3-see-how-it-scales': 'getting-started#4-see-how-it-scales',
  'getting-started#4-open-another-example': 'getting-started#5-open-another-example',
  'getting-started#5-share-the-run': 'getting-started#6-share-the-run',
  'introduction#how-the-curves-are-made': 'evidence#how-the-curves-are-made',
  'links#parameters': 'upgrading#parameters',
  'links#metrics': 'upgrading#metrics',
  'links#scripts': 'upgrading#scripts',
  'playground#open-an-example': 'playground#build-a-scenario',
  'playground#details': 'views#charts',
  'playground#how-charts-are-computed': 'views#charts',
  'playground#keyboard-and-screen-readers': 'views#keyboard',
  'playground#translate-or-print-a-page': 'views#limits',
  'playground#limits': 'concepts#limits',
  'playground#small-windows': 'views#limits',
  'playground#playback-and-invalid-settings': 'playground#build-a-scenario',
  'playground#what-a-network-edit-changes': 'concepts#edited-networks',
  'playground#large-scenarios-in-links': 'links#links',
  'playground#on-a-phone': 'views#limits',
  'questions#adding-a-question': 'contributing#add-a-question',
  'questions#views': 'questions#questions',
  'questions#the-answer': 'questions#questions',
  'questions#fair-comparisons': 'questions#how-the-best-design-is-decided',
  'questions#which-run-is-shown': 'questions#questions',
  'scaling#measured-data': 'measurements#measured-data',
  'teaching#built-in-lessons': 'teaching#teach-a-lesson',
  'teaching#predictions': 'teaching#predictions-and-actions',
  'team-model#details-of-the-model': 'team-model#stopping-rule',
  'team-model#correlated-errors': 'team-model#tasks-and-agents',
  'traces#simulate-this-workload': 'traces#what-if',
  'upgrading#teams': 'upgrading#changed-defaults',
  'upgrading#services': 'upgrading#changed-defaults',
  'upgrading#federated-learning-and-datasets': 'upgrading#changed-defaults',
  'upgrading#measured-data': 'upgrading#scaling',
  'upgrading#the-advisor': 'upgrading#the-page',
  'upgrading#questions': 'upgrading#the-page',
  'upgrading#choosing-a-module': 'upgrading#the-page',
  'upgrading#changed-looks': 'upgrading#from-010-to-011',
  'upgrading#changed-looks-and-controls': 'upgrading#from-09-to-010',
  'upgrading#changed-pictures-and-cards': 'upgrading#from-09-to-010',
  'views#state-in-the-node': 'views#network',
  'views#how-the-network-is-drawn': 'views#network',
};

/** Where a location of any release is in today's manual. */
export function resolveLocation(location: HelpLocation): HelpLocation {
  const moved = movedSections[`${location.page}#${location.anchor}`];
  if (moved) {
    const [page, anchor] = moved.split('#');
    return { page, anchor };
  }
  const merged = mergedPages[location.page];
  return merged ? { page: merged.page, anchor: location.anchor ?? merged.anchor } : location;
}
