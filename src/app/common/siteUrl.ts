/** The app's address. An exported HTML file links to the site that it came from, which other people can reach. */
export const siteUrl = (): string =>
  document.documentElement.dataset.site ?? location.href.split(/[?#]/, 1)[0];
