import { send, summarizeErrors } from './events.mjs';

/** @typedef {import('@playwright/test/reporter').TestCase} TestCase */

export default class PlaywrightReporter {
  /** Each test's file, which need not be the one that declares it. @type {Map<TestCase, import('@playwright/test/reporter').Suite>} */
  files = new Map();
  /** @type {Set<TestCase>} */
  ended = new Set();

  printsToStdio() {
    return false;
  }

  /** @param {unknown} _config @param {import('@playwright/test/reporter').Suite} run */
  onBegin(_config, run) {
    for (const file of run.suites.flatMap((project) => project.suites))
      for (const test of file.allTests()) this.files.set(test, file);
  }

  /** @param {TestCase} test @param {import('@playwright/test/reporter').TestResult} result */
  onTestEnd(test, { status, retry }) {
    const suite = this.files.get(test);
    const file = suite?.location?.file;
    const outcome = test.outcome();
    const isUnfinished = status === 'interrupted' || (outcome === 'unexpected' && retry < test.retries);
    if (!suite || !file || isUnfinished) return;
    this.ended.add(test);
    if (outcome === 'unexpected' || outcome === 'flaky') {
      const message = summarizeErrors(test.results[0].errors);
      send({ kind: outcome === 'flaky' ? 'retried' : 'failed', file, title: test.title, message });
    }

    const tests = suite.allTests();
    if (!tests.every((one) => this.ended.has(one))) return;
    /** @param {string[]} outcomes */
    const count = (...outcomes) => tests.filter((one) => outcomes.includes(one.outcome())).length;
    const milliseconds = tests
      .flatMap(({ results }) => results)
      .reduce((sum, { duration }) => sum + duration, 0);
    const tally = {
      passed: count('expected', 'flaky'),
      failed: count('unexpected'),
      skipped: count('skipped'),
    };
    send({ kind: 'ended', file, seconds: milliseconds / 1000, tally });
  }
}
