export { actions } from './actions.ts';
export { Page } from './page.ts';
