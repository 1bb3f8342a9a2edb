kubectl -n shop set image deployment shop shop=registry.example.com/nginx:1.28
