# The Lab: an empty, unrestricted cluster. It isn't a lesson, because it has no chapters.
formatVersion: 1
name: lab
title: { en: Lab, zh-CN: 实验室 }
about:
  en: An empty cluster. Run commands, cut the power or add nodes, and see what happens.
  zh-CN: 一个空集群。运行命令、切断电源、添加节点，然后看看会发生什么。
seed: 1
topology: { controlPlanes: 1, etcd: 3, nodes: 3, kubeadm: true, docker: true }
