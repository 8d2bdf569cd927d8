import { send, summarizeErrors } from './events.mjs';

export default class VitestReporter {
  /** @type {import('vitest/node').Vitest | undefined} */
  vitest;

  /** @param {import('vitest/node').Vitest} vitest */
  onInit(vitest) {
    this.vitest = vitest;
  }

  /** @param {import('vitest/node').TestCase} test */
  onTestCaseResult(test) {
    const { state, errors = [] } = test.result();
    if (state === 'failed')
      send({
        kind: 'failed',
        file: test.module.moduleId,
        title: test.fullName,
        message: summarizeErrors(errors),
      });
  }

  /** @param {import('vitest/node').TestModule} module */
  onTestModuleEnd(module) {
    const file = module.moduleId;
    const unhandled = /** @type {{ message?: string, VITEST_TEST_PATH?: string }[]} */ (
      this.vitest?.state.getUnhandledErrors() ?? []
    );
    // Loading the file, a hook or a stray promise can fail outside any test, which counts as one failure.
    const errors = [
      ...[module, ...module.children.allSuites()].flatMap((suite) => suite.errors()),
      ...unhandled.filter((error) => error.VITEST_TEST_PATH === file),
    ];
    if (errors.length > 0)
      send({ kind: 'failed', file, title: 'outside its tests', message: summarizeErrors(errors) });
    /** @param {import('vitest/node').TestState} state */
    const count = (state) => [...module.children.allTests(state)].length;
    const { collectDuration, duration } = module.diagnostic();
    const tally = {
      passed: count('passed'),
      // A test is still pending if the run was interrupted.
      failed: count('failed') + count('pending') + Math.min(errors.length, 1),
      skipped: count('skipped'),
    };
    send({ kind: 'ended', file, seconds: (collectDuration + duration) / 1000, tally });
  }
}
