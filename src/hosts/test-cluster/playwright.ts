// `vitrine/playwright`: Playwright's `test` with a cluster and its page as fixtures. It uses the user's own `@playwright/test`.
import type { Page } from '@playwright/test'
import { test as base } from '@playwright/test'
import type { Cluster, ClusterOptions } from './index.ts'
import { startCluster } from './index.ts'

export { expect } from '@playwright/test'

export interface ClusterFixtures {
  /** Set these with `test.use({ clusterOptions: { nodes: 5 } })`. */
  clusterOptions: ClusterOptions
  /** A cluster for this test alone. */
  cluster: Cluster
  /** Vitrine's page, attached to that cluster, with `window.vitrine`. `page` stays free for the program under test. */
  clusterPage: Page
}

export const test = base.extend<ClusterFixtures>({
  clusterOptions: [{}, { option: true }],
  async cluster({ clusterOptions }, use) {
    const cluster = await startCluster(clusterOptions)
    await use(cluster)
    await cluster.stop()
  },
  async clusterPage({ cluster: { ui }, context }, use) {
    if (ui === null) throw new Error('the cluster has no page')
    const page = await context.newPage()
    await page.goto(ui)
    await page.waitForFunction('window.vitrine !== undefined')
    await page.evaluate('window.vitrine.ready.then(() => {})')
    await use(page)
    await page.close()
  },
})
