// Renders docs/ as GitHub does, so that the pages need no markup of their own.
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { slug } from 'github-slugger';
import { defineConfig } from 'vitepress';

const repository = 'https://github.com/kubevirt-redfish/kubevirt-redfish';
const fromRoot = (/** @type {string} */ path) => fileURLToPath(new URL(`../../../${path}`, import.meta.url));

/** Takes the sections and links of the manual's table of contents. */
function readSidebar() {
  const [, ...sections] = readFileSync(fromRoot('docs/README.md'), 'utf8').split('\n## ');
  return sections.map((section) => ({
    text: section.split('\n')[0],
    collapsed: false,
    items: [...section.matchAll(/\[(.+?)\]\((.+?)\)/g)].map(([, text, page]) => ({ text, link: `/${page}` })),
  }));
}

/** Sends links that leave docs/ to the repository. @param {string} href @param {string} page */
function resolveLink(href, page) {
  if (URL.canParse(href)) return href;
  const target = posix.join('docs', posix.dirname(page), href);
  return target.startsWith('docs/') ? href.replace('README.md', 'index.md') : `${repository}/blob/main/${target}`;
}

/** @param {import('vitepress').MarkdownRenderer} markdown */
function renderLikeGitHub(markdown) {
  markdown.core.ruler.push('github', ({ tokens, env }) => {
    for (const token of tokens.flatMap((block) => [block, ...(block.children ?? [])])) {
      const href = token.attrGet('href');
      if (href && env.relativePath) token.attrSet('href', resolveLink(href, env.relativePath));
      if (token.type === 'code_inline') token.attrSet('v-pre', ''); // Vue would evaluate {{ }}
      if (token.info === 'mermaid') {
        token.type = 'html_block';
        token.content = `<Diagram source="${markdown.utils.escapeHtml(token.content)}" />`;
      }
    }
  });
}

export default defineConfig({
  title: 'kubevirt-redfish',
  description: 'A Redfish BMC for KubeVirt VMs',
  srcDir: fromRoot('docs'),
  outDir: fromRoot('bin/site'),
  rewrites: { 'README.md': 'index.md' },
  markdown: { attrs: { disable: true }, anchor: { slugify: slug }, config: renderLikeGitHub },
  themeConfig: {
    nav: [{ text: 'Source', link: repository }],
    sidebar: readSidebar(),
    // People paste error messages, so a result must have all the words.
    search: { provider: 'local', options: { miniSearch: { searchOptions: { combineWith: 'AND', fuzzy: false } } } },
    outline: [2, 3],
  },
  vite: {
    resolve: { alias: { vue: fromRoot('tools/site/node_modules/vue') } }, // the pages are outside this package
    cacheDir: fromRoot('tools/site/node_modules/.cache'),
    build: { chunkSizeWarningLimit: 2000 }, // the search index and Mermaid are loaded on demand
  },
});
