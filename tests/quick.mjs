/** What `npm test` leaves to `npm test -- --all`. Vitest and Playwright, when started directly, do not read this. */

/** Unit tests that only the full run includes. */
export const slowUnitTests = [
  // Packaging, and commands in many processes
  'tests/node/package/install.test.ts',
  'tests/node/package/repack.test.ts',
  'tests/node/package/shards.test.ts',
  'tests/node/cli/murmuration.test.ts',
  'tests/node/cli/input.test.ts',
  'tests/node/cli/fit.test.ts',
  'tests/traces/command.test.ts',
  'tests/traces/workflow/command.test.ts',
  // Earlier releases
  'tests/content/documents/release2.test.ts',
  'tests/content/documents/release3.test.ts',
  'tests/content/documents/release4.test.ts',
  'tests/content/documents/release5.test.ts',
  'tests/content/documents/scripts.test.ts',
  'tests/engine/oldLinks.test.ts',
  // Tours of every lesson, example, demo and planted bug
  'tests/content/lessons/results.test.ts',
  'tests/content/examples/examples.test.ts',
  'tests/content/examples/learnerScaling.test.ts',
  'tests/app/session/learningPictures.test.ts',
  'tests/programs/bugs/classicBugs.test.ts',
  'tests/app/playground/result.test.ts',
  'tests/app/playground/outcomes.test.ts',
  'tests/app/views/stage/script.test.ts',
  'tests/content/examples/learningScenes.test.ts',
  'tests/content/examples/actions.test.ts',
  'tests/content/examples/sliders.test.ts',
  'tests/app/views/stage/examples.test.ts',
  'tests/content/examples/hiddenPictureModel.test.ts',
  'tests/content/questions/answers.test.ts',
  'tests/content/lessons/tradeoffs.test.ts',
  'tests/tweaks/tweaks.test.ts',
  'tests/tweaks/controls.test.ts',
  'tests/worker/playground/chooseDemo.test.ts',
  'tests/tidy/regularExpressions.test.ts',
  // Fits and studies of many runs
  'tests/evidence/outcomes.test.ts',
  'tests/evidence/paper/calibrate.test.ts',
  'tests/evidence/serving.test.ts',
  'tests/analysis/studies/scaling.test.ts',
  'tests/engine/modules/protocols/scaling.test.ts',
  'tests/engine/modules/learners/shared/rlLearner.test.ts',
  'tests/traces/workflow/learn.test.ts',
  'tests/traces/workflow/anyFramework.test.ts',
  'tests/traces/workflow/sharing.test.ts',
];

/** The browser tests of the quick run, at least one for each section: a file, and the start of a title in it. */
export const browserPass = [
  ['overview.spec.ts', 'the Overview follows its slider'],
  ['playground/page.spec.ts', 'the start page plays by itself'],
  ['playground/documents.spec.ts', 'the address holds actions'],
  ['playground/scaling.spec.ts', 'messages and time grow by different laws'],
  ['programs.spec.ts', 'a dropped program opens'],
  ['gallery.spec.ts', 'the Examples page keeps the run'],
  ['questions.spec.ts', 'a guess is compared with the answer'],
  ['lessons/player.spec.ts', 'a prediction hides the result'],
  ['traces.spec.ts', 'a trace dropped on the Playground'],
  ['teams.spec.ts', 'Evidence starts with the chart'],
  ['shell.spec.ts', 'the start page runs at most'],
];
