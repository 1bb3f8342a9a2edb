import { describe, expect, test } from 'vitest'
import english from './course-index.ts?language=en&documents'
import chinese from './course-index.ts?language=zh-CN&documents'
import { createSearch, wordsOf } from './search.ts'

const searches = { en: createSearch(english), 'zh-CN': createSearch(chinese) }

const found = (language: keyof typeof searches, query: string): readonly string[] =>
  searches[language](query).map(({ kind, key }) => `${kind} ${key}`)

/** What people ask before an interview, with the topic that answers it and its lesson. */
const QUESTIONS = [
  ['How do Pods on different nodes talk?', '不同节点上的Pod怎么通信', 'pod-network', 'pod-to-pod'],
  ['iptables or IPVS?', 'iptables和ipvs有什么区别', 'iptables-and-ipvs', 'cluster-ip'],
  ['How is a name resolved?', '域名是怎么解析的', 'coredns', 'dns'],
  ['What is an Ingress?', '什么是Ingress', 'ingress', 'ingress'],
  ['PV, PVC, StorageClass?', 'PV、PVC和存储类是什么', 'persistent-volume', 'volumes'],
  ['Does a Pod see a changed ConfigMap?', '修改ConfigMap后Pod能看到吗', 'configmap', 'configuration'],
  ['The three probes?', '三种探针的区别', 'probes', 'probes'],
  ['How does an HPA choose?', 'HPA怎么计算副本数', 'hpa', 'autoscaling'],
  ['What is an operator?', '什么是operator', 'operator', 'operators'],
  ['What is cloud native?', '什么是云原生', 'cloud-native', 'cloud-native'],
] as const

describe.each(['en', 'zh-CN'] as const)('in %s', (language) => {
  test.each(QUESTIONS)('%s finds its topic among the first two, and its lesson', (en, zh, topic, lesson) => {
    const results = found(language, language === 'en' ? en : zh)
    expect(results.slice(0, 2)).toContain(`topic ${topic}`)
    expect(results).toContain(`lesson ${lesson}`)
  })

  test.each([
    ['预选', 'scheduler'],
    ['Master', 'control-plane'],
    ['pvc', 'persistent-volume'],
    ['ＰＶＣ', 'persistent-volume'],
    ['存活探针', 'liveness-probe'],
    ['Pod', 'pod'],
    ['卷', 'volume'],
    ['livene', 'liveness-probe'],
    ['kubelt', 'kubelet'],
  ])('%s finds the topic %s first', (query, topic) => {
    expect(found(language, query)[0]).toBe(`topic ${topic}`)
  })

  test('a term finds steps, and an exercise whose title lacks it', () => {
    const results = found(language, 'HPA')
    expect(results).toContain('exercise scheduling/friday-is-the-big-sale')
    expect(results.some((result) => result.startsWith('step autoscaling/'))).toBe(true)
  })

  test.each(['', ' ?! ', 'what is the', 'qqqzzzxxx', '火锅'])('"%s" finds nothing', (query) => {
    expect(found(language, query)).toEqual([])
  })
})

test('Chinese is split without spaces, and apart from Latin words', () => {
  expect(wordsOf('什么是Pod的存活探针？')).toEqual(['pod', '存活', '活探', '探针'])
})
