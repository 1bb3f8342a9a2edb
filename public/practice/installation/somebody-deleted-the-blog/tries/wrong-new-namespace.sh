# The blog's Deployment and Service are still missing.
kubectl create namespace blog
